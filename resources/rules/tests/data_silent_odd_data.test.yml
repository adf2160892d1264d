# One host that reports every five minutes is enough.
script: ../tasks/data_silent.tick
series: |
  every 5m
  system,host=web-01 load1: 1 for 10m, gap
  system,host=web-02 load1: 1 for 1h
alerts: []
