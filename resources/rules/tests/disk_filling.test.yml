# A disk grows by 2% an hour, then by 8%, and is cleared out.
script: ../tasks/disk_filling.tick
series: |
  every 1m
  disk,host=db-01,path=/var,fstype=ext4,mode=rw
    used_percent: 65 for 30m, rising 2/h for 4h, rising 8/h for 2h, 50 for 4h
alerts:
  - time: 2026-01-01T04:00:00Z
    level: WARNING
    id: disk_filling:db-01:/var
    message: "WARNING: /var on db-01 is 72% full, and will be full in 14.0 hours"
  - time: 2026-01-01T05:40:00Z
    level: CRITICAL
    id: disk_filling:db-01:/var
    message: "CRITICAL: /var on db-01 is 82% full, and will be full in 2.2 hours"
  - time: 2026-01-01T09:00:00Z
    level: OK
    id: disk_filling:db-01:/var
    message: "OK: /var on db-01 is 50% full, and is no longer filling up fast"
