# Memory leaks away, until the process is restarted.
script: ../tasks/memory_full.tick
series: |
  every 1m
  mem,host=db-01
    available_percent: 40 for 5m, 8 for 10m, 3 for 10m, 6 for 2m, 40 for 2m
    available: 6871947674i for 5m, 1374389535i for 10m, 515396076i for 10m, 1030792151i for 2m, 6871947674i
alerts:
  - time: 2026-01-01T00:10:00Z
    level: WARNING
    id: memory_full:db-01
    message: "WARNING: the memory of db-01 is 92% full, with 1.3 GiB available"
  - time: 2026-01-01T00:20:00Z
    level: CRITICAL
    id: memory_full:db-01
    message: "CRITICAL: the memory of db-01 is 97% full, with 0.5 GiB available"
  - time: 2026-01-01T00:27:00Z
    level: OK
    id: memory_full:db-01
    message: "OK: the memory of db-01 is 60% full, with 6.4 GiB available"
