# A unit fails, fails again right after a restart, and is fixed.
script: ../tasks/unit_failed.tick
series: |
  every 30s
  systemd_units,host=web-01,name=nginx.service
    active_code: 0i for 2m, 3i for 5m, 4i, 0i, 3i for 3m, 0i for 6m
alerts:
  - time: 2026-01-01T00:04:00Z
    level: CRITICAL
    id: unit_failed:web-01:nginx.service
    message: "CRITICAL: nginx.service on web-01 has failed"
  - time: 2026-01-01T00:16:00Z
    level: OK
    id: unit_failed:web-01:nginx.service
    message: "OK: nginx.service on web-01 is no longer failing"
