# A ping to an unknown name has no loss, and Windows counts "unreachable" as received. Both alert.
script: ../tasks/ping_lost.tick
series: |
  every 30s
  ping,host=web-01,url=db.example.com
    result_code: 2i for 5m, 0i for 6m
    percent_packet_loss: gap for 5m, 0
  ping,host=win-01,url=10.0.9.1
    percent_packet_loss: 0
    percent_reply_loss: 100 for 4m, 0
alerts:
  - time: 2026-01-01T00:02:00Z
    level: CRITICAL
    id: ping_lost:web-01:db.example.com
    message: "CRITICAL: web-01 loses 100% of its pings to db.example.com"
  - time: 2026-01-01T00:02:00Z
    level: CRITICAL
    id: ping_lost:win-01:10.0.9.1
    message: "CRITICAL: win-01 loses 100% of its pings to 10.0.9.1"
  - time: 2026-01-01T00:08:30Z
    level: OK
    id: ping_lost:win-01:10.0.9.1
    message: "OK: win-01 loses 0% of its pings to 10.0.9.1"
  - time: 2026-01-01T00:09:30Z
    level: OK
    id: ping_lost:web-01:db.example.com
    message: "OK: web-01 loses 0% of its pings to db.example.com"
