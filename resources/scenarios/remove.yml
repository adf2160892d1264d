# Follows "Remove a member from a Kapacitor cluster" in the guide, and compares that with switching a member off.
title: Remove a member
description: A member that is switched off stays in the list. One that is removed gets a new cluster ID, but still gets data.
lesson: 3
about: 30s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: The cluster before
    text: We want to retire {newest}. The list has its **member ID**, and the **cluster ID** that all members share.
    notes: Ask the room what they would do with a server that is no longer needed. Most people just switch it off.
    do:
      - heal: all
      - enable: cpu_high
      - redundancy: 2
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - run: kapacitorctl member list
        on: '{newest}'
        shows: ['State: initialized', Member ID Gossip Address RPC Address API Address Roles Status]

  - title: Just switch it off
    text: >-
      {newest} loses power. The others list it as `dead`, and **keep it**, because it may return. Each topic that it owns
      has one living owner fewer.
    notes: >-
      A dead owner stays an owner, and nobody takes its place. With redundancy 2, one more failure then stops the alerts
      of its topics. A member that is shut down cleanly is listed as "left", and stays in the list too.
    do:
      - crash: '{newest}'
      - wait: { is: seen, member: '{newest}', as: dead }
        limit: 60s
        says: the others to declare {newest} dead
      - run: kapacitorctl member list
        on: '{previous}'
        shows: worker dead

  - title: Remove it instead
    text: We start {newest} again, and remove it by its member ID. The others **forget it**, and its topics get new owners.
    notes: >-
      Any member can run the command. It also works for a member that is dead, but a running one first sends the alerts
      that it still holds. Read the answer aloud: its subscription stays.
    do:
      - start: '{newest}'
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - run: kapacitorctl member remove {newest}
        on: '{previous}'
        shows: Its InfluxDB subscription stays
      - wait: { is: alone, member: '{newest}' }
        limit: 30s
        says: '{newest} to leave'
      - run: kapacitorctl member list
        on: '{previous}'
        shows: 'State: initialized'
        lacks: [worker dead, worker left]

  - title: It is alone again
    text: '{newest} is `uninitialized`, with the same member ID and **a new cluster ID**. It has lost the handlers.'
    notes: The handlers belong to the cluster. Its tasks were always its own, so it keeps them.
    do:
      - run: kapacitorctl member list
        on: '{newest}'
        shows: ['State: uninitialized', worker alive]
      - run: kapacitor list topic-handlers
        on: '{newest}'
        lacks: cpu-alerts

  - title: Its subscription stays
    text: >-
      InfluxDB still sends every point to {newest}, so its task still sees web-03 run hot. End that in InfluxDB with
      `DROP SUBSCRIPTION`.
    notes: >-
      InfluxDB doesn't know whether the server will return, and keeps trying. SHOW SUBSCRIPTIONS lists one for each
      member. In a lab without InfluxDB, the sample data is sent in the same way. When you finish, the lab adds the member
      again.
    do:
      - incident: { host: web-03, kind: hot }
      - run: kapacitor show-topic cpu-alerts
        on: '{newest}'
        shows: cpu_high:web-03 CRITICAL
      - wait: { is: delivered, event: 'cpu_high:web-03', level: CRITICAL, by: one }
        limit: 30s
        says: the cluster's one page
      - incident: { host: web-03, kind: none }
      - wait: { is: delivered, event: 'cpu_high:web-03', level: OK, by: one }
        limit: 30s
        says: web-03 to recover
