# Old errors, counters that are reset, an idle interface and the interface "all" raise no alert.
script: ../tasks/net_errors.tick
series: |
  every 1m
  net,host=web-01,interface=eth0
    packets_recv: 9000000i rising 600/s for 15m, 0i rising 600/s for 15m
    packets_sent: 7000000i rising 400/s for 15m, 0i rising 400/s
    err_in: 500000i for 15m, 0i
    err_out: 0i
  net,host=web-01,interface=eth1
    packets_recv: 0i
    packets_sent: 0i
    err_in: 0i rising 1/m
    err_out: 0i
  net,host=web-01,interface=all tcp_retranssegs: 0i rising 5/s
alerts: []
