# Three rules of SFG on CIFAR-10 under all five synthetic outage processes, and DFedAvg without outages; see docs/results/sfg.md.
only:
  - sfg/table_3:cifar10:availability=iid_0.6+bursty_0.6+bursty_0.8+hetero_0.6+hetero_0.77:method=dfedavg+aoi_ipw+sfg_cut
  - sfg/main:cifar10:availability=iid_0.6+bursty_0.6+bursty_0.8+hetero_0.6+hetero_0.77:method=always_on
