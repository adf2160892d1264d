# A short gap, a host that joins late, one that gets a rack and an ephemeral one raise no alert.
script: ../tasks/host_silent.tick
series: |
  every 30s
  system,host=web-01 load1: 1 for 10m, gap for 2m, 1 for 10m
  system,host=web-02,rack=r1 load1: gap for 10m, 1
  system,host=web-03 load1: 1 for 5m, gap
  system,host=web-03,rack=r1 load1: gap for 5m, 1
  system,host=job-17,ephemeral=true load1: 1 for 5m, gap
alerts: []
