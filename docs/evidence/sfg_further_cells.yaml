# Three rules of SFG in three further cells; see docs/results/sfg.md.
only:
  - sfg/table_3:cifar10:availability=hetero_0.77:method=dfedavg+aoi_ipw+sfg_cut
  - sfg/flash_stand_in
  - sfg/table_3:cifar100:availability=bursty_0.8:method=dfedavg+aoi_ipw+sfg_cut
