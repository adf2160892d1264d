# Small files use up the inodes, and are deleted.
script: ../tasks/inodes_full.tick
series: |
  every 1m
  disk,host=web-01,path=/var,fstype=ext4,mode=rw
    inodes_total: 1000000i
    inodes_used: 200000i for 5m, 900000i for 10m, 990000i for 10m, 200000i for 2m
alerts:
  - time: 2026-01-01T00:10:00Z
    level: WARNING
    id: inodes_full:web-01:/var
    message: "WARNING: /var on web-01 has used 90% of its inodes"
  - time: 2026-01-01T00:20:00Z
    level: CRITICAL
    id: inodes_full:web-01:/var
    message: "CRITICAL: /var on web-01 has used 99% of its inodes"
  - time: 2026-01-01T00:25:00Z
    level: OK
    id: inodes_full:web-01:/var
    message: "OK: /var on web-01 has used 20% of its inodes"
