# One lost ping is ignored. An outage alerts, and one answer doesn't end it.
script: ../tasks/ping_lost.tick
series: |
  every 30s
  ping,host=web-01,url=10.0.0.1
    percent_packet_loss: 0 for 2m, 100, 0 for 2m, 100 for 5m, 0, 100 for 2m, 0 for 6m
alerts:
  - time: 2026-01-01T00:06:30Z
    level: CRITICAL
    id: ping_lost:web-01:10.0.0.1
    message: "CRITICAL: web-01 loses 100% of its pings to 10.0.0.1"
  - time: 2026-01-01T00:16:30Z
    level: OK
    id: ping_lost:web-01:10.0.0.1
    message: "OK: web-01 loses 0% of its pings to 10.0.0.1"
