# One cell of SFG's Table 3 and Figure 2c; see design.md.
overrides:
  sfg:
    experiments:
      main:
        factors: {task: [cifar10], availability: [bursty_0.8]}
        methods: [dfedavg, aoi_received, dflaa_sync, aoi_ipw, limited_merge, aoi_inclusive, sfg, sfg_ipw, sfg_cut, sfg_cut_ipw,
          dfedavg_catch_up, sfg_cut_catch_up, receiver_kept, age_cut, sfg_cut_10, placebo_cut]
        analysis: {figures: [accuracy_over_time]}
