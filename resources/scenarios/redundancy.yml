# Shows what the setting redundancy buys and what it costs: one owner, then three.
title: What redundancy costs
description: With one owner an alert waits for a crashed member. With three it survives two crashes, but comes later.
lesson: 8
about: 50s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: One owner
    text: >-
      The members restart with redundancy 1. Now {first} alone handles cpu-alerts. Each alert goes to one member, and no
      setting is cheaper.
    notes: >-
      The setting is "redundancy" in the section [alert] of kapacitor.conf, and must be the same on every member. The
      lab restarts the members one by one, so the cluster keeps working meanwhile.
    do:
      - heal: all
      - enable: cpu_high
      - redundancy: 1
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: owners, count: 1 }
        limit: 30s
        says: cpu-alerts to have one owner
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover

  - title: It crashes
    text: >-
      We raise an alert, and {first} is gone. The others see the alert, but may not deliver it. They keep it until {first}
      returns.
    notes: >-
      Wait here as long as you like: nothing will arrive. The other members keep the alert for up to an hour. Ask the
      room who would notice this in their own set-up.
    do:
      - incident: { host: web-03, kind: hot }
      - crash: '{first}'
      - wait: { is: published, event: 'cpu_high:web-03', level: CRITICAL }
        limit: 30s
        says: the others to publish the alert
      - wait: { is: seen, member: '{first}', as: dead }
        limit: 40s
        says: the others to declare {first} dead
      - expect: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: [] }
        says: no delivery

  - title: Late, but not lost
    text: >-
      {first} returns, gets the alert from the others, and delivers it. A late alert
      is better than none, but not by much. The OK follows.
    notes: >-
      Look at the time between event and delivery in Alerts, History. It is the length of the outage, whatever you set
      as delay-per-member.
    do:
      - start: '{first}'
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{first}'] }
        limit: 60s
        says: '{first} to deliver the alert'
      - incident: { host: web-03, kind: none }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive

  - title: Three owners
    text: >-
      The members restart with redundancy 3. Each alert now goes to three members, and each of them stores it and tells
      the others when it is done.
    notes: >-
      Every copy is a message, a write to disk and an answer. With 3 members that is nothing. With 20 members and
      redundancy 0, which means all, each alert causes hundreds of messages.
    do:
      - redundancy: 3
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: owners, count: 3 }
        limit: 30s
        says: cpu-alerts to have three owners
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover

  - title: Two crash at once
    text: >-
      {first} and {second} are gone. {third} delivers the alert {takeover}. One more
      owner survives one more crash, and can add one more delay.
    notes: >-
      So how many? Two owners in different places are right for most clusters. Take three if two machines can fail
      together, for example because they share a rack. More than that buys little.
    do:
      # Another host: {third} has just restarted, and may still believe that web-03 is CRITICAL. Then it would raise no alert.
      - incident: { host: web-04, kind: hot }
      - crash: '{first}'
      - crash: '{second}'
      - wait: { is: delivered, event: 'cpu_high:web-04', level: CRITICAL, by: ['{third}'] }
        limit: 40s
        says: '{third} to deliver the alert'

  - title: Back to normal
    text: >-
      Everybody returns and learns what was handled. When you finish this lesson, the lab gets back the redundancy that
      it had before.
    notes: >-
      Let the room say it in one sentence. Mine: redundancy is how many crashes an alert survives, plus one.
    do:
      - heal: all
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: level, event: 'cpu_high:web-04', level: OK }
        limit: 30s
        says: web-04 to recover
