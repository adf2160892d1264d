# A host whose memory is full of caches is fine, and a short peak is ignored.
script: ../tasks/memory_full.tick
series: |
  every 1m
  mem,host=db-01
    used_percent: 97 for 20m
    free: 104857600i
    available_percent: 60 for 10m, 2 for 3m, 60
alerts: []
