# Checks that fail have no response time. They neither raise nor end the alert.
script: ../tasks/http_slow.tick
series: |
  every 30s
  http_response,host=web-01,method=GET,server=https://shop.example.com
    result_code: 0i for 6m, 4i for 10m, 0i
    response_time: 3.5 for 6m, gap for 10m, 0.2 for 6m
  http_response,host=web-01,method=GET,server=https://old.example.com
    result_code: 5i
alerts:
  - time: 2026-01-01T00:05:00Z
    level: WARNING
    id: http_slow:web-01:GET:https://shop.example.com
    message: "WARNING: GET https://shop.example.com from web-01 takes 3.50 s"
  - time: 2026-01-01T00:21:00Z
    level: OK
    id: http_slow:web-01:GET:https://shop.example.com
    message: "OK: GET https://shop.example.com from web-01 takes 0.20 s"
