# An inactive unit raises no alert. The alert of a unit that systemd no longer lists ends.
script: ../tasks/unit_failed.tick
series: |
  every 30s
  systemd_units,host=web-01,name=fstrim.service active_code: 2i for 20m
  systemd_units,host=web-01,name=backup@home.service active_code: 3i for 5m, gap
alerts:
  - time: 2026-01-01T00:02:00Z
    level: CRITICAL
    id: unit_failed:web-01:backup@home.service
    message: "CRITICAL: backup@home.service on web-01 has failed"
  - time: 2026-01-01T00:14:30Z
    level: OK
    id: unit_failed:web-01:backup@home.service
    message: "OK: unit_failed:web-01:backup@home.service is no longer reported"
