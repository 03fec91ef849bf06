"""The short account of each study that ends ``outagefl reproduce`` and begins the report.

``studies.read_summaries`` collects it from a folder of results: the ``finding`` on the study's claims, the ranked
``methods`` of its main experiment, and the recorded evidence if the results cannot judge the paper themselves.
``terminal`` prints it, and ``report/summary.html.jinja`` shows it.
"""
