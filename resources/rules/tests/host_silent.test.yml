# One of two hosts is silent for ten minutes.
script: ../tasks/host_silent.tick
series: |
  every 30s
  system,host=web-01,rack=r1 load1: 1 for 10m, gap for 10m, 1 for 10m
  system,host=web-02,rack=r1 load1: 1
alerts:
  - time: 2026-01-01T00:17:00Z
    level: CRITICAL
    id: host_silent:r1:web-01
    message: "CRITICAL: web-01 has sent no data for 7m"
  - time: 2026-01-01T00:20:30Z
    level: OK
    id: host_silent:r1:web-01
    message: "OK: web-01 sends data again"
