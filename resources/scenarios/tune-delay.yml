# Measures what the guide says about delay-per-member: a long delay makes pages late, and a short one doubles them.
title: Tune the delay
description: A long delay-per-member makes a page late after a crash. A short one doubles it on a slow link.
lesson: 9
about: 60s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: A long delay
    text: |-
      The second owner waits `delay-per-member` for the news that the first has sent the page. We set it to **8 s**, and
      try two faults:

      - a crash
      - a slow link
    notes: The option is in the section [alert], and its default is 10 s. The lab restarts the members one by one.
    do:
      - heal: all
      - enable: cpu_high
      - redundancy: 2
      - set: { alert.delay-per-member: 8s }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover

  - title: A crash makes it late
    text: '{first} crashes just as an alert begins. {second} waits until the delay is over, or {first} is declared dead. So the page is **late**.'
    notes: The wait also ends when {first} is declared dead, so a delay above about 6 s costs no more after a crash.
    do:
      - incident: { host: web-03, kind: hot }
      - crash: '{first}'
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        limit: 40s
        says: '{second} to take over'
      - measure: { of: page, event: 'cpu_high:web-03', level: CRITICAL }
        as: 8 s, crash

  - title: A slow link does no harm
    text: '{first} is back, but its link to {second} takes 2.5 s. The news still comes in time, so the page arrives **once**.'
    notes: A busy or distant member looks just like this. {second} can't tell it from a crash, except by waiting.
    do:
      - start: '{first}'
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      # A member that has just started sends nothing until it has caught up, which the slow link would delay.
      - wait: { is: ready }
        limit: 60s
        says: '{first} to catch up'
      - latency: { between: ['{first}', '{second}'], delay: 2500ms }
      - incident: { host: web-04, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-04', level: CRITICAL, by: ['{first}'] }
        limit: 30s
        says: the page
      - wait: { is: settled, event: 'cpu_high:web-04', level: CRITICAL }
        limit: 30s
        says: both owners to know that it was sent
      - measure: { of: page, event: 'cpu_high:web-04', level: CRITICAL }
        as: 8 s, slow link

  - title: A short delay
    text: We heal the lab, set `delay-per-member` to **300 ms**, and try the same two faults.
    notes: Let the room guess both results.
    do:
      - heal: all
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover
      - wait: { is: level, event: 'cpu_high:web-04', level: OK }
        limit: 30s
        says: web-04 to recover
      - set: { alert.delay-per-member: 300ms }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive

  - title: Now it is prompt
    text: '{first} crashes again. {second} hardly waits, so the page comes **sooner**.'
    notes: This is what a short delay gains.
    do:
      - incident: { host: web-01, kind: hot }
      - crash: '{first}'
      - wait: { is: delivered, event: 'cpu_high:web-01', level: CRITICAL, by: ['{second}'] }
        limit: 40s
        says: '{second} to take over'
      - measure: { of: page, event: 'cpu_high:web-01', level: CRITICAL }
        as: 300 ms, crash
      - expect: { is: faster, of: '300 ms, crash', than: '8 s, crash' }
        says: an earlier page

  - title: But it comes twice
    text: On the slow link, {second} gives up before the news arrives. **Both owners** send the page.
    notes: >-
      Choose a delay well above the slowest round trip between your members. When you finish, the lab gets its own delay
      back.
    do:
      - start: '{first}'
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      # A member that has just started sends nothing until it has caught up, which the slow link would delay.
      - wait: { is: ready }
        limit: 60s
        says: '{first} to catch up'
      - latency: { between: ['{first}', '{second}'], delay: 2500ms }
      - incident: { host: web-02, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-02', level: CRITICAL, by: ['{first}', '{second}'] }
        limit: 30s
        says: the page
      - wait: { is: settled, event: 'cpu_high:web-02', level: CRITICAL }
        limit: 30s
        says: both owners to know that it was sent
      - measure: { of: page, event: 'cpu_high:web-02', level: CRITICAL }
        as: 300 ms, slow link
