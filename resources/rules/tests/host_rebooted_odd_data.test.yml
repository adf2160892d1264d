# A boot loop is one alert. Ephemeral hosts, and points without the uptime, are skipped.
script: ../tasks/host_rebooted.tick
series: |
  every 30s
  system,host=web-01 load1: 1
  system,host=web-01
    uptime: 864000i rising 1/s for 2m, 3 times (gap for 1m, 30i rising 1/s for 3m), rising 1/s for 15m
  system,host=job-17,ephemeral=true uptime: 30i rising 1/s
alerts:
  - time: 2026-01-01T00:03:30Z
    level: WARNING
    id: host_rebooted:web-01
    message: "WARNING: web-01 restarted 1.0 min ago"
  - time: 2026-01-01T00:25:30Z
    level: OK
    id: host_rebooted:web-01
    message: "OK: web-01 has been up for 15 min"
