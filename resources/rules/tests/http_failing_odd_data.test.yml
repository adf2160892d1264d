# A check that times out has no status, and other tags. A status that the check expects raises no alert.
script: ../tasks/http_failing.tick
series: |
  every 30s
  http_response,host=web-01,method=GET,server=https://shop.example.com,result=timeout
    result_code: 4i for 5m, gap
  http_response,host=web-01,method=GET,server=https://shop.example.com,result=success,status_code=200
    result_code: gap for 5m, 0i for 6m
    http_response_code: gap for 5m, 200i
  http_response,host=web-01,method=GET,server=https://admin.example.com,result=success,status_code=401
    result_code: 0i
    http_response_code: 401i
    response_status_code_match: 1i
alerts:
  - time: 2026-01-01T00:02:00Z
    level: CRITICAL
    id: http_failing:web-01:GET:https://shop.example.com
    message: "CRITICAL: GET https://shop.example.com from web-01 gets no answer (timeout)"
  - time: 2026-01-01T00:09:30Z
    level: OK
    id: http_failing:web-01:GET:https://shop.example.com
    message: "OK: GET https://shop.example.com from web-01 gets status 200"
