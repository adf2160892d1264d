# A service answers with status 503, and one good answer doesn't end the alert.
script: ../tasks/http_failing.tick
series: |
  every 30s
  http_response,host=web-01,method=GET,server=https://shop.example.com,result=success
    result_code: 0i
    http_response_code: 200i for 2m, 503i for 5m, 200i, 503i for 1m, 200i for 6m
alerts:
  - time: 2026-01-01T00:04:00Z
    level: CRITICAL
    id: http_failing:web-01:GET:https://shop.example.com
    message: "CRITICAL: GET https://shop.example.com from web-01 gets status 503"
  - time: 2026-01-01T00:13:00Z
    level: OK
    id: http_failing:web-01:GET:https://shop.example.com
    message: "OK: GET https://shop.example.com from web-01 gets status 200"
