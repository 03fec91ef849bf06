# The documentation site, `make site`. Its pages lie as in this repository, so links lead to the same files on both.
site_name: outagefl
site_description: Reruns federated-learning papers about unreliable clients and links
docs_dir: site/pages # links to the repository's folders
exclude_docs: __pycache__/
site_dir: site/html
use_directory_urls: false # so that pages open from a folder, too

nav:
  - Start: README.md
  - Papers:
      - SFG: docs/explanation/sfg.md
      - FedSWE: docs/explanation/fedswe.md
      - DFL-AA: docs/explanation/dflaa.md
      - Evidence: docs/evidence/README.md
  - Use it:
      - Running: docs/how_to/running.md
      - Which rule for my fleet?: docs/how_to/rank.md
      - Cohorts, stragglers and a clock: docs/how_to/fleets.md
      - Equal tuning: docs/how_to/tuning.md
      - From Python: docs/how_to/python.md
      - Add a paper: docs/how_to/add_a_study.md
      - Rules, images and traces of your own: docs/reference/plugins.md
      - Your own network: docs/how_to/own_networks.md
      - Your own tables, arrays and texts: docs/how_to/own_data.md
      - Images of your own: docs/how_to/own_images.md
      - Your own trace: docs/how_to/own_traces.md
      - Results: docs/reference/outputs.md
      - Verdicts: docs/explanation/verdicts.md
      - Data: docs/reference/data.md
      - Training back ends: docs/contributing/training.md
      - Check before a large run: docs/how_to/doctor.md
      - GPUs: docs/how_to/gpu.md
      - Clusters: docs/how_to/cluster.md
      - What is computed again: docs/explanation/caching.md
      - Upgrading: docs/how_to/upgrading.md
  - Look it up:
      - Configuration: config/README.md
      - All options: docs/reference/options.md
      - Python interface: docs/reference/api.md
      - Limits: docs/reference/limits.md
      - Architecture: docs/contributing/architecture.md
      - Benchmarks: benchmarks/README.md
      - Changelog: CHANGELOG.md
  - Library: [study.md, data.md, simulation.md, execution.md, analysis.md, commands.md]

theme:
  name: material
  font: false # nothing is loaded from other hosts
  features: [navigation.tabs, navigation.indexes, navigation.top, content.code.copy, toc.integrate]

plugins:
  - search
  - mkdocstrings:
      handlers:
        python:
          paths: [workflow]
          options:
            docstring_style: null
            extensions: [docs/docstrings.py]
            show_submodules: true
            show_bases: false
            show_root_heading: true
            show_source: false
            heading_level: 1

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 4

validation:
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}
  links: {not_found: warn, anchors: warn, absolute_links: warn, unrecognized_links: warn}
