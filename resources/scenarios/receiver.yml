# Shows what a cluster does when the receiver fails: it keeps the alerts, retries, and delivers them in order.
title: The receiver fails
description: The alert service is down, first for all members and then for one. Every alert still arrives, once and in order.
lesson: 11
about: 30s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: The other end can fail too
    text: >-
      So far, only members and links have failed. But alerts go to a service, such as PagerDuty or a chat. Here, the
      inbox plays that part.
    notes: >-
      Ask the room what happens to an alert while the paging service is down. Kapacitor 1.5.4 tries once, logs an error,
      and forgets the alert.
    do:
      - heal: all
      - enable: cpu_high
      - redundancy: 2
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover
      - wait: { is: level, event: 'cpu_high:web-04', level: OK }
        limit: 30s
        says: web-04 to recover

  - title: The inbox answers 503
    text: >-
      We raise an alert and end it again, but the inbox refuses everything. Both changes stay on the disks of {first}
      and {second}, which keep trying.
    notes: >-
      Watch the inbox count the waiting alerts and the failed attempts. The wait between attempts doubles, from 1 s up
      to 30 s. By default, the owners keep trying for a day.
    do:
      - inbox: 503
      - incident: { host: web-03, kind: hot }
      - wait: { is: step, event: 'cpu_high:web-03', level: CRITICAL, member: '{first}', did: failed }
        limit: 30s
        says: the first attempt to fail
      - incident: { host: web-03, kind: none }
      - wait: { is: published, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover

  - title: The inbox is back
    text: >-
      The next attempt gets through, and the rest follows at once. The inbox gets CRITICAL first and OK last, so it ends
      on the true level.
    notes: >-
      After a long outage, the next attempt can be up to 30 s away. Order matters: if OK arrived first, the person on
      call would be left with an alert that is over.
    do:
      - heal: inbox
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 90s
        says: the next attempt
      - wait: { is: settled, event: 'cpu_high:web-03', level: OK }
        limit: 20s
        says: both owners to know of it

  - title: Down only for {first}
    text: >-
      Now only {first} can't reach the inbox, as if a firewall blocked it. We raise another alert. {first} does not get through,
      so {second} delivers the alert.
    notes: >-
      All members are alive, so gossip sees no problem. After {delay}, {second} asks {first}, learns that its attempts
      have failed, and takes its turn.
    do:
      - inbox: down
        for: '{first}'
      - incident: { host: web-04, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-04', level: CRITICAL, by: ['{second}'] }
        limit: 30s
        says: '{second} to deliver the alert'
      - wait: { is: settled, event: 'cpu_high:web-04', level: CRITICAL }
        limit: 20s
        says: '{first} to hear that the alert was handled'

  - title: Back to normal
    text: >-
      The inbox works for everybody again, and web-04 recovers. Nothing was lost, and nobody had to send anything by
      hand.
    notes: >-
      In production, watch the backlog: /health and /metrics show each handler's waiting events and its last error. You
      can also try 429 and slow under Faults.
    do:
      - heal: all
      - wait: { is: level, event: 'cpu_high:web-04', level: OK }
        limit: 60s
        says: web-04 to recover
