# One busy core, and points that have only times, raise no alert.
script: ../tasks/cpu_busy.tick
series: |
  every 30s
  cpu,cpu=cpu0,host=web-01 usage_idle: 0 for 30m
  cpu,cpu=cpu-total,host=web-01 usage_idle: between 60 and 80
  cpu,cpu=cpu-total,host=web-01 time_idle: 1000 rising 3/s
alerts: []
