# Shows that members need no central list: a fourth one joins, all learn of it, and it leaves again.
title: A member joins
description: A new member joins the running cluster. Within a second all others know it, although only one was told.
lesson: 2
about: 25s
topic: cpu-alerts
needs: { members: 2 }
steps:
  - title: Everybody has the same list
    text: >-
      Each member keeps its own list of all members and their states. There is no central list, and no leader. Members
      tell each other what changes. This is called gossip.
    notes: >-
      Point at the dots on the links: these are probes. Each member asks another one every second whether it is still
      there, and passes on news with every message. Ask the room: what happens if the member that holds the list dies?
      Here, nobody holds it.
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

  - title: One more member
    text: >-
      We give the address of a new member to one member of the cluster. That member sends it the list, and the others
      learn of the newcomer through gossip.
    notes: >-
      The command is "kapacitorctl member add ADDRESS". It is in the Commands tab afterwards. Unless the members have
      share-tasks, the newcomer gets no tasks from them, so the lab defines the sample tasks on it. In production,
      decide the size of the cluster before you set it up.
    do:
      - add: member
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list the new one as alive

  - title: Who handles cpu-alerts now?
    text: >-
      {first} is the first owner, {second} the second. Every member works this out from the topic and the member IDs, so
      nobody has to ask. An alert still arrives exactly once.
    notes: >-
      The newcomer may have become an owner, or not: that depends on its ID. Run the lesson twice, and the result may
      differ. What never differs: all members agree on it, without a vote.
    do:
      - incident: { host: web-03, kind: hot }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: ['{first}'] }
        limit: 20s
        says: '{first} to deliver the alert'
      - wait: { is: settled, event: 'cpu_high:web-03', level: CRITICAL }
        limit: 20s
        says: '{second} to hear that the alert was handled'

  - title: The newcomer leaves again
    text: >-
      We remove {newest}. It first sends the alerts that it still holds, and then the others forget it. A member that
      dies is not forgotten: it may come back.
    notes: >-
      This is the difference between "left" and "dead". Owners that are dead stay owners, so remove a machine that will
      not return. In production, also drop the member's InfluxDB subscription: the answer of "member remove" says so.
    do:
      - incident: { host: web-03, kind: none }
      - remove: '{newest}'
      - wait: { is: members-agree }
        limit: 60s
        says: the others to forget {newest}
      - wait: { is: level, event: 'cpu_high:web-03', level: OK }
        limit: 30s
        says: web-03 to recover
