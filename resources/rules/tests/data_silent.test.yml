# All data stops for twelve minutes.
script: ../tasks/data_silent.tick
series: |
  every 30s
  system,host=web-01|web-02 load1: 1 for 10m, gap for 12m, 1 for 10m
alerts:
  - time: 2026-01-01T00:15:30Z
    level: CRITICAL
    id: data_silent
    message: "CRITICAL: no host sends data"
  - time: 2026-01-01T00:24:30Z
    level: OK
    id: data_silent
    message: "OK: data arrives again"
