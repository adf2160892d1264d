topic: hosts
id: by-rack
kind: group
options:
  by: [rack]
  topic: racks
  wait: 30s
  interval: 5m
  # The OK is sent once all hosts have been back for this long.
  ok-wait: 30s
  # Until somebody acknowledges the group, it is sent again this often.
  remind: 1h
