# Points with only the uptime are skipped, and a large host may have a large load.
script: ../tasks/load_high.tick
series: |
  every 1m
  system,host=db-01
    load5: 40 for 30m
    n_cpus: 64i
  system,host=db-01 uptime: 86400i rising 1/s
  system,host=db-01 uptime_format: "1 day,  0:00"
alerts: []
