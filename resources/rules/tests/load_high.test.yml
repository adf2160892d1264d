# The load stays high, wavers around the limit, and falls.
script: ../tasks/load_high.tick
series: |
  every 1m
  system,host=web-01
    load5: 1 for 5m, 12 for 20m, 3 times (7, 9), 1 for 2m
    n_cpus: 4i
alerts:
  - time: 2026-01-01T00:20:00Z
    level: WARNING
    id: load_high:web-01
    message: "WARNING: web-01 has a load of 3.0 per CPU"
  - time: 2026-01-01T00:31:00Z
    level: OK
    id: load_high:web-01
    message: "OK: web-01 has a load of 0.2 per CPU"
