# A container becomes unhealthy. A restart alone doesn't end the alert, but a fix does.
script: ../tasks/container_unhealthy.tick
series: |
  every 30s
  docker_container_health,host=web-01,container_name=shop
    health_status: "healthy" for 2m, "unhealthy" for 5m, "starting" for 3m, "unhealthy" for 1m, "healthy" for 3m
alerts:
  - time: 2026-01-01T00:04:00Z
    level: CRITICAL
    id: container_unhealthy:web-01:shop
    message: "CRITICAL: the container shop on web-01 is unhealthy"
  - time: 2026-01-01T00:13:00Z
    level: OK
    id: container_unhealthy:web-01:shop
    message: "OK: the container shop on web-01 is healthy again"
