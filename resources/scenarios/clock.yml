# Shows that delivery does not depend on the members' clocks: events have the time of their data, and delays are measured.
title: A wrong clock
description: The two owners' clocks are ten minutes apart. An alert still arrives once, and so does a takeover.
lesson: 14
about: 25s
topic: cpu-alerts
needs: { members: 2 }
steps:
  - title: All clocks are right
    text: >-
      {first} is the first owner of cpu-alerts. If it does not send an alert, {second} does so after {delay}.
    notes: >-
      Ask the room what happens if the clock of {second} is ahead. Will it think that its time has come, and send a copy?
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

  - title: Ten minutes apart
    text: >-
      The clock of {first} is 5 min behind, and that of {second} is 5 min ahead. An alert has the time of its data, so
      both know that it is the same one. It arrives once.
    notes: >-
      Clocks do matter elsewhere. Each member ends a silence by its own clock, and dates the history by it. Queries use
      the time that most members agree on, if there is one. So members warn if their clocks differ by more than 5 s.
    do:
      - clock: { member: '{first}', behind: 5m }
      - clock: { member: '{second}', ahead: 5m }
      - incident: { host: web-03, kind: hot }
      - wait: { is: settled, event: 'cpu_high:web-03', level: CRITICAL }
        limit: 30s
        says: every owner to know of the alert
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{first}'] }
        limit: 10s
        says: exactly one delivery, by {first}

  - title: A takeover is on time
    text: >-
      {first} crashes, and web-03 recovers. {second} times its wait with a stopwatch, not with the clock. It sends the
      recovery as usual.
    notes: >-
      The stopwatch is the monotonic clock, which nobody can set.
    do:
      - crash: '{first}'
      - incident: { host: web-03, kind: none }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: OK, by: ['{second}'] }
        limit: 30s
        says: '{second} to deliver the recovery'
