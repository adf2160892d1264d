# Shows how to keep the pager quiet: a group pages once for a whole rack, and a silence holds one host back.
title: A rack dies
description: Three hosts die together, and one page is sent. Then a silenced host dies, and the history explains why nobody was paged.
lesson: 12
about: 45s
topic: racks
needs: { members: 1 }
steps:
  - title: Two racks, six hosts
    text: >-
      A task raises an alert for each host that stops sending data. These alerts page nobody. A group handler collects
      them by rack, and only the rack's alert goes to the inbox.
    notes: >-
      web-01 to web-03 stand in rack r1, and the others in r2. The task is host_down, and publishes to the topic hosts.
      The group waits 4 s for more hosts here. In production, 30 s is usual.
    do:
      - heal: all
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - group:
          from: hosts
          by: [rack]
          to: racks
          wait: 4s
          interval: 1h
          ok-wait: 1s
          message: >-
            Rack {{ index .Tags "rack" }}{{ if eq .Level "OK" }} is back.{{ else }}:{{ range .Alerts }} {{ .Message }}.{{ end }}{{ end }}
      - define: host_down
      - wait: { is: owners }
        limit: 30s
        says: the owners of racks to be known
      # A deadman misses only the hosts that it has seen.
      - wait: { is: quiet, for: 3s }
        limit: 30s
        says: the task to see every host

  - title: Rack r1 loses power
    text: >-
      web-01, web-02 and web-03 stop sending data. That raises three alerts, but {first} sends one page, which names all
      three hosts.
    notes: >-
      Ask the room how many pages they got when their last rack died. Each host still has its own alert in Firing, so
      nothing is hidden.
    do:
      - incident: { host: web-01, kind: gap }
      - incident: { host: web-02, kind: gap }
      - incident: { host: web-03, kind: gap }
      - wait: { is: delivered, event: 'hosts:lesson:rack=r1', level: CRITICAL, by: ['{first}'] }
        limit: 40s
        says: one page for the rack

  - title: Silence web-04
    text: >-
      Somebody silences web-04 in rack r2, and switches it off to change a disk. Its alert is raised, but the silence holds
      it back. Nobody is paged.
    notes: >-
      A silence is known to every member, so it also holds after a failover. If it ends while the host is still down, the
      page is sent then.
    do:
      - silence: { id: 'host_down:r2:web-04', reason: disk swap }
      - incident: { host: web-04, kind: gap }
      - wait: { is: held, event: 'host_down:r2:web-04', level: CRITICAL }
        limit: 40s
        says: the silence to hold the alert back

  - title: Why was nobody paged?
    text: >-
      The next morning, somebody asks why web-04 was down without a page. The history has the answer.
    notes: >-
      This line comes from the members' history. You find it in Alerts, History, or with "kapacitor history". It also says
      who made the silence.
    do:
      - explain: 'host_down:r2:web-04'

  - title: The hosts are back
    text: >-
      Rack r1 gets one OK. The recovery of web-04 is not sent, because nobody was told of its alert.
    notes: >-
      Four hosts failed, and the pager got two messages. When you finish, the lab removes the task, the group and the
      silence.
    do:
      - incident: { host: web-01, kind: none }
      - incident: { host: web-02, kind: none }
      - incident: { host: web-03, kind: none }
      - incident: { host: web-04, kind: none }
      - wait: { is: level, event: 'hosts:lesson:rack=r1', level: OK }
        limit: 40s
        says: the rack to recover
      - wait: { is: level, event: 'host_down:r2:web-04', level: OK }
        limit: 30s
        says: web-04 to be back
