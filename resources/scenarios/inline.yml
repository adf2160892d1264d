# Compares the two ways to send an alert from a script: a handler in the script itself, or a topic of the cluster.
title: Inline or topic handlers
description: The same alert, sent in two ways. One arrives once from the whole cluster, the other once from each member.
lesson: 7
about: 40s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: Two tasks, one alert
    text: >-
      Both tasks watch the same data on every member. cpu_high publishes to the topic cpu-alerts. cpu_inline sends its
      alerts by itself, with .post() in the script. The members restart with share-script-handlers = false, so that they
      behave like Kapacitor Enterprise.
    notes: >-
      Show the last line of both scripts on the Tasks screen: .topic('cpu-alerts') versus .post(…). Many scripts that
      were written for a single Kapacitor have inline handlers. Ask what will happen when such a script runs on every
      member.
    do:
      - heal: all
      - enable: cpu_high
      - redundancy: 2
      - share-script-handlers: false
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - enable: cpu_inline
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover
      - wait: { is: level, event: 'cpu_inline:web-03', level: OK, by: everyone }
        limit: 30s
        says: web-03 to recover

  - title: Raise an alert
    text: >-
      The topic's alert arrives once, from {first}. The inline alert arrives from every member, because an inline
      handler knows nothing about the cluster.
    notes: >-
      Count them in the Inbox below the map. This is not a fault: InfluxData's Kapacitor does the same. To get one alert,
      keep the default that the last step shows, or move the handler from the script to a topic.
    do:
      - incident: { host: web-03, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{first}'] }
        limit: 30s
        says: one alert from the topic
      - wait: { is: delivered, event: 'cpu_inline:web-03', level: CRITICAL, by: everyone }
        limit: 30s
        says: one inline alert from every member

  - title: Now {first} crashes
    text: >-
      We raise another alert. The inline alerts come at once, one fewer than before. {second} sends the topic's alert
      once, {takeover}.
    notes: >-
      So inline handlers have one advantage: nobody waits for anybody. If seconds matter and the receiver drops
      duplicates, they are a fair choice. In all other cases use a topic.
    do:
      - incident: { host: web-04, kind: hot }
      - crash: '{first}'
      - wait: { is: delivered, event: 'cpu_inline:web-04', level: CRITICAL, by: everyone }
        limit: 30s
        says: the inline alerts of the others
      - wait: { is: delivered, event: 'cpu_high:web-04', level: CRITICAL, by: ['{second}'] }
        limit: 30s
        says: '{second} to take over the alert of the topic'

  - title: '{first} returns'
    text: >-
      {first} starts again, and the hosts recover. Their inline OKs also arrive once from each member.
    notes: >-
      Rule of thumb for Kapacitor Enterprise: a handler that people read belongs to a topic. Inline handlers suit things
      that may safely happen several times.
    do:
      - heal: all
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover
      - wait: { is: level, event: 'cpu_high:web-04', level: OK }
        limit: 30s
        says: web-04 to recover
      - wait: { is: level, event: 'cpu_inline:web-03', level: OK, by: everyone }
        limit: 30s
        says: web-03 to recover on every member
      - wait: { is: level, event: 'cpu_inline:web-04', level: OK, by: everyone }
        limit: 30s
        says: web-04 to recover on every member

  - title: One page, without editing the script
    text: >-
      The members restart with share-script-handlers = true, which is their default, and the inline alert arrives once
      too. Only Kapacitor Lab's members have this option; Kapacitor Enterprise does not.
    notes: >-
      The option is in the section [alert]. The members that run the same script now take turns, like the owners of a
      topic. That suits rules from Chronograf, which always have their handlers in the script.
    do:
      - share-script-handlers: true
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - incident: { host: web-03, kind: hot }
      - wait: { is: delivered, event: 'cpu_inline:web-03', level: CRITICAL, by: one }
        limit: 30s
        says: one inline alert from the whole cluster
      - heal: all
      - wait: { is: delivered, event: 'cpu_inline:web-03', level: OK, by: one }
        limit: 30s
        says: web-03 to recover
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover
      - disable: cpu_inline
