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
      - SFG: docs/sfg.md
      - FedSWE: docs/fedswe.md
      - DFL-AA: docs/dflaa.md
      - Evidence: docs/evidence/README.md
  - Use it:
      - Running: docs/running.md
      - Which rule for my fleet?: docs/rank.md
      - Cohorts, stragglers and a clock: docs/fleets.md
      - Equal tuning: docs/tuning.md
      - From Python: docs/library.md
      - Add a paper: docs/add_a_paper.md
      - Rules, images and traces of your own: docs/your_own.md
      - Your own network: docs/own_networks.md
      - Your own tables, arrays and texts: docs/own_data.md
      - Images of your own: docs/own_images.md
      - Your own trace: docs/own_traces.md
      - Results: docs/results.md
      - Verdicts: docs/verdicts.md
      - Data: docs/data.md
      - Training back ends: docs/training.md
      - Check before a large run: docs/doctor.md
      - GPUs: docs/gpu.md
      - Clusters: docs/cluster.md
      - What is computed again: docs/incremental.md
      - Upgrading: docs/upgrading.md
  - Look it up:
      - Configuration: config/README.md
      - All options: docs/options.md
      - Python interface: docs/api.md
      - Limits: docs/limits.md
      - Architecture: docs/architecture.md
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
