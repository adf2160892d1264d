# A host restarts, and stays up.
script: ../tasks/host_rebooted.tick
series: |
  every 30s
  system,host=web-01
    uptime: 864000i rising 1/s for 5m, gap for 2m, 30i rising 1/s for 20m
alerts:
  - time: 2026-01-01T00:07:30Z
    level: WARNING
    id: host_rebooted:web-01
    message: "WARNING: web-01 restarted 1.0 min ago"
  - time: 2026-01-01T00:21:30Z
    level: OK
    id: host_rebooted:web-01
    message: "OK: web-01 has been up for 15 min"
