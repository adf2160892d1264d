# Shows the failure that is harder than a crash: a member hangs, and later continues as if nothing had happened.
title: A frozen owner
description: The first owner hangs instead of crashing. When it wakes up, it must not send what others have sent.
lesson: 5
about: 25s
topic: cpu-alerts
needs: { members: 2 }
steps:
  - title: Not every failure is a crash
    text: >-
      A process can hang: a paused virtual machine, a disk that does not answer. {first} is the first owner of
      cpu-alerts. We will stop its clock for a while.
    notes: >-
      Ask who has seen a machine that answered pings but did nothing. This is the case that home-made failover scripts
      get wrong, because the process is still in the list.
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

  - title: Freeze the first owner
    text: >-
      We raise an alert while {first} is frozen. Its connections stay open, so nobody gets an error. {second} hears
      nothing, and delivers the alert {takeover}.
    notes: >-
      The lab sends the process a SIGSTOP. The kernel still accepts data for the process and buffers it, including the
      alert. Keep that in mind for the next step.
    do:
      - incident: { host: web-03, kind: hot }
      - freeze: '{first}'
      - wait: { is: step, event: 'cpu_high:web-03', level: CRITICAL, member: '{second}', did: took-over }
        limit: 30s
        says: '{second} to take over'
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        limit: 10s
        says: the delivery

  - title: It wakes up
    text: >-
      {first} continues where it stopped, and finds the alert as if it had just arrived. But it notices that time has
      passed, so it asks {second} first. It sends nothing.
    notes: >-
      Without this question, the alert would arrive a second time now. If the others had already declared {first} dead,
      it refutes this, and is alive again within a second.
    do:
      - thaw: '{first}'
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: settled, event: 'cpu_high:web-03', level: CRITICAL }
        limit: 30s
        says: '{first} to hear that the alert was handled'
      - expect: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        says: exactly one delivery, by {second}

  - title: Back to work
    text: >-
      web-03 recovers, and {first} delivers this news as first owner again. Nobody had to repair anything.
    notes: >-
      The line to the inbox moves back to {first} with this delivery. Nothing is elected, and there is no command for
      it: the order of the owners never changed.
    do:
      - incident: { host: web-03, kind: none }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: OK, by: ['{first}'] }
        limit: 30s
        says: '{first} to deliver the news'
