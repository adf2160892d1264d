# Shows what a cluster does when it is cut in two: both sides carry on, and an alert may arrive twice.
title: Partition and heal
description: The network cuts the cluster in two. Both sides carry on, so an alert arrives twice. Then the sides meet again.
lesson: 6
about: 35s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: One cluster
    text: >-
      {first} and {second} own cpu-alerts. What if both run, but can't reach each other? From inside, a cut cable looks
      exactly like a dead machine.
    notes: >-
      Let the room decide before you continue: should a member that has lost all others stay silent, or keep sending
      alerts? For a bank account the answer is silence. For alerts it is not.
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

  - title: Cut off the first owner
    text: >-
      All links of {first} are cut. After a few seconds each side declares the other dead. Both are wrong, and neither
      can know it.
    notes: >-
      All rings stay green: every member runs. Below each name you can see which members it now believes to be dead.
      You can also do this yourself: switch on Network partition, or drag {first} out of the circle.
    do:
      - isolate: '{first}'
      - wait: { is: split-off, member: '{first}' }
        limit: 40s
        says: each side to declare the other dead

  - title: Both sides deliver
    text: >-
      We raise an alert. Each side has an owner of cpu-alerts, so the alert arrives twice. The cluster prefers two alerts
      to none.
    notes: >-
      This is the price of never losing an alert. Alert services such as PagerDuty merge the two, because they have the
      same ID. The lab notes the cause beside the second delivery: see Alerts, History.
    do:
      - incident: { host: web-03, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{first}', '{second}'] }
        limit: 30s
        says: one delivery from each side

  - title: Heal the network
    text: >-
      The members find each other again and compare what they have handled. Nothing is sent again, and no one has to
      decide which side was right.
    notes: >-
      Members keep calling those that they believe dead, so this needs no restart. Topics, handlers and member lists are
      the same everywhere a moment later.
    do:
      - heal: links
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive

  - title: One alert again
    text: >-
      web-03 recovers. {first} delivers this once, as if the cut had never happened.
    notes: >-
      To plan for this in production: put owners into different racks or zones, and use receivers that recognise an
      alert by its ID.
    do:
      - incident: { host: web-03, kind: none }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: OK, by: ['{first}'] }
        limit: 30s
        says: '{first} to deliver the news'
      - wait: { is: settled, event: 'cpu_high:web-03', level: OK }
        limit: 20s
        says: '{second} to hear that the alert was handled'
      - expect: { is: delivered, event: 'cpu_high:web-03', level: OK, by: ['{first}'] }
        says: exactly one delivery, by {first}
