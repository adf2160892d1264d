# Swap space fills up, and is freed slowly.
script: ../tasks/swap_full.tick
series: |
  every 1m
  swap,host=db-01
    used_percent: 10 for 5m, 92 for 20m, 75 for 5m, 30 for 2m
alerts:
  - time: 2026-01-01T00:20:00Z
    level: WARNING
    id: swap_full:db-01
    message: "WARNING: the swap space of db-01 is 92% full"
  - time: 2026-01-01T00:30:00Z
    level: OK
    id: swap_full:db-01
    message: "OK: the swap space of db-01 is 30% full"
