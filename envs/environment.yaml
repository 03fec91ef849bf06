# The conda environment of all rules.
# The pins are those of requirements.lock (a test compares them). Used with: outagefl reproduce -- --sdm conda
channels: [conda-forge]
dependencies:
  - python=3.11
  - pip
  - pip:
      - torch==2.14.1
      - torchvision==0.29.1
      - numpy==2.4.6
      - numba==0.68.1
      - llvmlite==0.50.0
      - platformdirs==4.14.8
      - scipy==1.17.1
      - pandas==3.1.1
      - pyarrow==26.0.1
      - python-calamine==0.11.0
      - charset-normalizer==3.5.3
      - scikit-learn==1.9.1
      - networkx==3.6.1
      - pillow==13.0.0
      - imagecodecs==2026.3.6
      - tifffile==2026.3.3
      - httpx==0.28.1
      - tenacity==9.2.1
      - jsonschema==4.26.0
      - pydantic==2.14.4
      - typing-extensions==4.16.0
      - pyyaml==6.0.4
      - statsmodels==0.15.0
      - matplotlib==3.11.2
      - seaborn==0.13.2
      - jinja2==3.1.6
      - markupsafe==3.0.4
      - pylatexenc==2.11
      - anyascii==0.3.3
      - rocrate==0.16.0
