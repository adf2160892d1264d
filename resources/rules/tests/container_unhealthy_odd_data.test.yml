# The alert of a container that is removed ends. A healthy one that goes away raises none.
script: ../tasks/container_unhealthy.tick
series: |
  every 30s
  docker_container_health,host=web-01,container_name=shop-1 health_status: "unhealthy" for 5m, gap
  docker_container_health,host=web-01,container_name=job-7 health_status: "starting" for 3m, "healthy", gap
  docker_container_health,host=web-01,container_name=shop-2 health_status: gap for 5m, "healthy" for 15m
alerts:
  - time: 2026-01-01T00:02:00Z
    level: CRITICAL
    id: container_unhealthy:web-01:shop-1
    message: "CRITICAL: the container shop-1 on web-01 is unhealthy"
  - time: 2026-01-01T00:14:30Z
    level: OK
    id: container_unhealthy:web-01:shop-1
    message: "OK: container_unhealthy:web-01:shop-1 is no longer reported"
