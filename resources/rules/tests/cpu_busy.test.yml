# A short peak is ignored. A long one warns, and a dip to 85% doesn't end the alert.
script: ../tasks/cpu_busy.tick
series: |
  every 30s
  cpu,cpu=cpu-total,host=web-01
    usage_idle: 70 for 5m, 2 for 5m, 70 for 5m, 4 for 20m, 15 for 3m, 4 for 3m, 70 for 5m
alerts:
  - time: 2026-01-01T00:31:00Z
    level: WARNING
    id: cpu_busy:web-01
    message: "WARNING: the CPU of web-01 is 96% busy"
  - time: 2026-01-01T00:42:00Z
    level: OK
    id: cpu_busy:web-01
    message: "OK: the CPU of web-01 is 30% busy"
