synthetic:
  title: Synthetic(α, β) (30 devices, 60 features, 10 classes)
  bundled: true  # data/datasets/synthetic.py generates it
  licence: MIT
  citation: >-
    Li, T., Sahu, A. K., Zaheer, M., Sanjabi, M., Talwalkar, A., Smith, V. (2020). Federated Optimization in
    Heterogeneous Networks. MLSys. https://arxiv.org/abs/1812.06127
