# Shows that a member which has lost its data asks the others before it reports the hosts as dead.
title: A member without data
description: One member gets no data, so all hosts look dead to it. It asks the others, and nobody is paged.
lesson: 13
about: 35s
topic: hosts
needs: { members: 2 }
steps:
  - title: Every member watches the hosts
    text: >-
      Each member gets its own copy of the data, and runs a task that pages when a host is silent for 3 s.
    notes: >-
      The task is host_down, a deadman. Ask the room what happens if InfluxDB loses its subscription for one member.
    do:
      - heal: all
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - notify: hosts
      - define: host_down
      - wait: { is: owners }
        limit: 30s
        says: the owners of hosts to be known
      # A deadman misses only the hosts that it has seen.
      - wait: { is: quiet, for: 4s }
        limit: 30s
        says: the task to see every host

  - title: '{first} gets no data'
    text: >-
      To {first}, all six hosts now look dead. Before it says so, it asks the others. They still hear the hosts, so nobody
      is paged.
    notes: >-
      Alone, this member would have sent six false pages after 3 s. It warns about its missing data instead, so that
      somebody can repair the subscription.
    do:
      - no-data: '{first}'
      - wait: { is: quiet, for: 10s }
        limit: 15s
        says: ten seconds without a page
      - expect: { is: level, event: 'host_down:r1:web-03', level: OK }
        says: web-03 to count as alive

  - title: A host really dies
    text: >-
      web-03 stops sending. Now no member hears it, so it is reported, once. The other five hosts are not.
    notes: >-
      {first} still owns the topic, and sends the page. Sending needs no data, only the event.
    do:
      - incident: { host: web-03, kind: gap }
      - wait: { is: delivered, event: 'host_down:r1:web-03', level: CRITICAL, by: ['{first}'] }
        limit: 40s
        says: one page for web-03
      - expect: { is: level, event: 'host_down:r1:web-01', level: OK }
        says: web-01 to count as alive

  - title: All data is back
    text: >-
      {first} gets data again, and web-03 recovers. The pager got two messages, and both were true.
    notes: >-
      If no member gets data, all hosts are reported. The cluster can't tell that from six dead hosts, and somebody should look.
    do:
      - heal: data
      - incident: { host: web-03, kind: none }
      - wait: { is: delivered, event: 'host_down:r1:web-03', level: OK, by: ['{first}'] }
        limit: 40s
        says: web-03 to be back
