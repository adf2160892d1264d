# A bad cable causes errors for a quarter of an hour.
script: ../tasks/net_errors.tick
series: |
  every 1m
  net,host=web-01,interface=eth0
    packets_recv: 0i rising 600/s
    packets_sent: 0i rising 380/s
    err_in: 0i for 5m, rising 20/s for 15m, rising 0/s for 15m
    err_out: 0i
alerts:
  - time: 2026-01-01T00:16:00Z
    level: WARNING
    id: net_errors:web-01:eth0
    message: "WARNING: eth0 on web-01 has 20.0 errors/s, which is 2.0% of its packets"
  - time: 2026-01-01T00:31:00Z
    level: OK
    id: net_errors:web-01:eth0
    message: "OK: eth0 on web-01 has 0.0 errors/s, which is 0.0% of its packets"
