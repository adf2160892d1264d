# Shows how redundancy works: the first owner of a topic crashes before an alert, and the second one delivers it once.
title: Failover
description: The first owner of a topic crashes just before an alert. The second owner delivers it, exactly once.
lesson: 4
about: 30s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: All members agree
    text: >-
      Every member lists the same members as alive. {first} is the first owner of cpu-alerts, {second} is the second.
      {third} runs the same task, but only publishes.
    notes: >-
      Owners are chosen for each topic, so the work is shared: another topic has other owners. The number in each ring
      is the member's. 1st and 2nd mark the owners of cpu-alerts. The solid line leads from the owner that delivers.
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

  - title: Raise an alert
    text: >-
      We raise an alert for web-03. All members publish it. Its owners recognise the copies as one event, and {first}, the
      first owner, delivers it at once. Then web-03 recovers, and the OK follows.
    notes: >-
      Ask the room how many alerts should arrive: every member has the data and runs the task. The inbox on the right
      counts one. {second} holds a copy and waits {delay} for the news that the alert was handled.
    do:
      - incident: { host: web-03, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{first}'] }
        limit: 20s
        says: '{first} to deliver the alert'
      - incident: { host: web-03, kind: none }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: OK, by: ['{first}'] }
        limit: 20s
        says: web-03 to recover
      - wait: { is: settled, event: 'cpu_high:web-03', level: OK }
        limit: 10s
        says: '{second} to hear that the alert was handled'

  - title: Crash the first owner
    text: >-
      We raise the alert again, and {first} is killed before it can deliver, as if its machine had lost power. Nobody tells
      {second} that the alert was handled. So {second} delivers it {takeover}.
    notes: >-
      Watch two clocks. The amber one runs around {first}: the others suspect it, and declare it dead after a few
      seconds. The white one runs around {second}: this is delay-per-member, {delay} in this lab. The clock that runs out
      first ends the wait. To see that, choose a delay of 10 s at the top, and press R.
    do:
      # Members that know of a death no longer wait, so the alert must be raised within seconds of the crash.
      - incident: { host: web-03, kind: hot }
      - crash: '{first}'
      - wait: { is: process, member: '{first}', state: crashed }
        limit: 10s
        says: '{first} to be gone'
      - wait: { is: step, event: 'cpu_high:web-03', level: CRITICAL, member: '{second}', did: waiting }
        limit: 20s
        says: the alert to be published
      - wait: { is: step, event: 'cpu_high:web-03', level: CRITICAL, member: '{second}', did: took-over }
        limit: 20s
        says: '{second} to take over'
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        limit: 10s
        says: the delivery

  - title: Exactly one delivery
    text: >-
      The inbox received the alert for web-03 once, from {second}. A short delay risks a second copy. A long delay makes
      the alert wait until {first} is declared dead.
    notes: >-
      This is the trade-off to take home. The default of Kapacitor is 10 s; this lab uses {delay}.
      Open the alert in Alerts, History, to see its whole life, member by member.
    do:
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        limit: 10s
        says: the delivery
      - wait: { is: settled, event: 'cpu_high:web-03', level: CRITICAL }
        limit: 10s
        says: every running owner to know of it
      - expect: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        says: exactly one delivery, by {second}

  - title: '{first} comes back'
    text: >-
      {first} starts with its own data, learns what was handled while it was away, and does not send that alert again.
      When web-03 recovers, it is the first owner once more.
    notes: >-
      {first} still has its copy of the alert on disk. Before it sends anything old, it asks the others. This matters
      after a power cut: without it, every restart would bring a flood of old alerts.
    do:
      - start: '{first}'
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: settled, event: 'cpu_high:web-03', level: CRITICAL }
        limit: 30s
        says: '{first} to hear that the alert was handled'
      - expect: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{second}'] }
        says: still exactly one delivery, by {second}
      - incident: { host: web-03, kind: none }
      - wait: { is: published, event: 'cpu_high:web-03', level: OK }
        limit: 20s
        says: web-03 to recover
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 20s
        says: the delivery
