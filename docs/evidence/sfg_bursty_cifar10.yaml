# One cell of SFG's Table 3 and Figure 2c; see docs/results/sfg.md.
only:
  - sfg/table_3:cifar10:availability=bursty_0.8
  - sfg/figure_2:cifar10:availability=bursty_0.8:method=receiver_kept+age_cut+sfg_cut_10+placebo_cut
