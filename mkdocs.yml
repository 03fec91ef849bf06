# The documentation site, `make site`. Its pages lie as in this repository, so links lead to the same files on both.
site_name: outagefl
site_description: Reruns federated-learning papers about unreliable clients and links
docs_dir: site/pages # links to the repository's folders
exclude_docs: __pycache__/
not_in_nav: /examples/
site_dir: site/html
use_directory_urls: false # so that pages open from a folder, too

nav:
  - Start: [README.md, docs/tutorials/first_run.md, docs/reference/glossary.md]
  - Results:
      - docs/results/README.md
      - SFG: docs/results/sfg.md
      - DFL-AA: docs/results/dflaa.md
      - FedSWE: docs/results/fedswe.md
      - docs/results/benchmark.md
      - The recorded report: docs/evidence/report.html
      - docs/explanation/verdicts.md
      - docs/results/check.md
      - benchmarks/readings.md
  - Your method:
      - docs/how_to/python.md
      - docs/tutorials/own_rule.md
      - docs/how_to/add_a_row.md
      - docs/how_to/add_a_study.md
      - docs/how_to/tuning.md
      - docs/how_to/own_local_training.md
      - docs/how_to/own_gossip.md
      - docs/how_to/paper.md
  - Your fleet:
      - docs/how_to/rank.md
      - docs/how_to/own_traces.md
      - docs/how_to/fleets.md
  - Your data and models:
      - docs/how_to/own_data.md
      - docs/how_to/own_images.md
      - docs/how_to/own_networks.md
      - docs/how_to/own_task.md
  - Large runs:
      - docs/how_to/running.md
      - docs/reference/results.md
      - docs/how_to/gpu.md
      - docs/how_to/cluster.md
      - docs/explanation/caching.md
      - docs/how_to/share.md
  - Reference:
      - docs/reference/commands.md
      - docs/reference/options.md
      - docs/reference/plugins.md
      - docs/reference/api.md
      - docs/reference/claims.md
      - docs/reference/outputs.md
      - docs/reference/data.md
      - docs/reference/limits.md
      - config/README.md
      - docs/how_to/upgrading.md
      - CHANGELOG.md
  - Development:
      - CONTRIBUTING.md
      - docs/contributing/architecture.md
      - docs/contributing/training.md
      - benchmarks/README.md
      - Library: [study.md, data.md, simulation.md, execution.md, analysis.md, rank.md, interactive.md, commands.md]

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
