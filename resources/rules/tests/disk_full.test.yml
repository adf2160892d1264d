# A disk fills up, wavers around the critical limit, and is cleared out.
script: ../tasks/disk_full.tick
series: |
  every 1m
  disk,host=db-01,path=/var,fstype=ext4,mode=rw
    used_percent: 60 for 5m, 88 for 10m, 96 for 10m, 3 times (94, 96), 40 for 2m
    free: 42949672960i for 5m, 12884901888i for 10m, 4294967296i for 16m, 64424509440i
alerts:
  - time: 2026-01-01T00:10:00Z
    level: WARNING
    id: disk_full:db-01:/var
    message: "WARNING: /var on db-01 is 88% full, with 12.0 GiB free"
  - time: 2026-01-01T00:20:00Z
    level: CRITICAL
    id: disk_full:db-01:/var
    message: "CRITICAL: /var on db-01 is 96% full, with 4.0 GiB free"
  - time: 2026-01-01T00:31:00Z
    level: OK
    id: disk_full:db-01:/var
    message: "OK: /var on db-01 is 40% full, with 60.0 GiB free"
