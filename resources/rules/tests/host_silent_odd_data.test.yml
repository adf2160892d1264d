# A short gap, a host that joins late and a host without a rack raise no alert.
script: ../tasks/host_silent.tick
series: |
  every 30s
  system,host=web-01 load1: 1 for 10m, gap for 2m, 1 for 10m
  system,host=web-02,rack=r1 load1: gap for 10m, 1
alerts: []
