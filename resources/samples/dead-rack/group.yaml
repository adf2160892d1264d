topic: hosts
id: by-rack
kind: group
options:
  by: [rack]
  topic: racks
  wait: 30s
  interval: 5m
