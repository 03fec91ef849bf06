# DFL-AA's Figure 6 on EMNIST, with 20, 40 and 80 nodes; see docs/results/dflaa.md.
only: [dflaa/figure_6:emnist]
