# A host without swap space, and points that have only counters, raise no alert.
script: ../tasks/swap_full.tick
series: |
  every 1m
  swap,host=web-01
    total: 0i for 30m
    used_percent: 0
  swap,host=web-01
    in: 0i rising 4096/s for 10m, 0i rising 4096/s
    out: 0i
alerts: []
