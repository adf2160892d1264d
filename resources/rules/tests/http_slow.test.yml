# One slow answer is ignored. Ten slow minutes warn.
script: ../tasks/http_slow.tick
series: |
  every 30s
  http_response,host=web-01,method=GET,server=https://shop.example.com
    response_time: 0.2 for 2m, 4, 0.2 for 2m, 3.5 for 10m, 0.2 for 6m
alerts:
  - time: 2026-01-01T00:09:30Z
    level: WARNING
    id: http_slow:web-01:GET:https://shop.example.com
    message: "WARNING: GET https://shop.example.com from web-01 takes 3.50 s"
  - time: 2026-01-01T00:19:30Z
    level: OK
    id: http_slow:web-01:GET:https://shop.example.com
    message: "OK: GET https://shop.example.com from web-01 takes 0.20 s"
