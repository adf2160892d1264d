# Follows the guide "Create a Kapacitor Enterprise Cluster": two lone members become one cluster.
title: Build a cluster
description: Start two members, join them with kapacitorctl, and see what they share and what they don't.
lesson: 1
about: 30s
topic: class-alerts
needs: { members: 1 }
files:
  pager.yaml: |
    topic: class-alerts
    id: pager
    kind: post
    options: { url: '{inbox}/t/class-alerts' }
  queue.tick: |
    dbrp "telegraf"."autogen"

    stream
        |from()
            .measurement('class_queue')
        |alert()
            .id('mail-queue')
            .crit(lambda: "length" > 100)
            .stateChangesOnly()
            .topic('class-alerts')
steps:
  - title: Start each member
    text: >-
      We start two new members. Each is `uninitialized`, lists only itself, and has **its own cluster ID**.
    notes: >-
      On a server, the command is "kapacitord -config kapacitor.conf". Each member has three ports: gossip and RPC for
      the other members, and the API for everybody else. They are 9090, 9091 and 9092 there, and others in a lab. The
      lab's own members keep running, but this lesson's map leaves them out.
    do:
      - heal: all
      - lone: 2
      - wait: { is: alone, member: '{newest}' }
        limit: 30s
        says: '{newest} to answer'
      - run: kapacitorctl member list
        on: '{previous}'
        shows: &alone
          - 'State: uninitialized'
          - 'Cluster ID: '
          - 'Local Member ID: '
          - Member ID Gossip Address RPC Address API Address Roles Status
          - worker alive
      - run: kapacitorctl member list
        on: '{newest}'
        shows: *alone

  - title: Add a member
    text: >-
      On {previous}, we add {newest} by its **RPC address**. Both are now `initialized`, and have the cluster ID of
      {previous}.
    notes: >-
      The command prints nothing when it works. Compare the cluster ID with the step before: the member that is added
      gives up its own. Repeat the command for each further member. Decide the size of the cluster before you set it up.
    do:
      - run: kapacitorctl member add {newest}:9091
        on: '{previous}'
      - wait: { is: together, members: ['{previous}', '{newest}'] }
        limit: 60s
        says: both members to list each other
      - run: kapacitorctl member list
        on: '{newest}'
        shows: ['State: initialized', Member ID Gossip Address RPC Address API Address Roles Status]

  - title: A handler is shared
    text: We define a handler on {previous} only. The cluster replicates it, so **{newest} has it too**.
    notes: >-
      The cluster shares its member list, its topics with their alerts, and the handlers of topics. It is eventually
      consistent: a change begins on one member, and reaches the others a moment later.
    do:
      - run: kapacitor define-topic-handler pager.yaml
        on: '{previous}'
      - run: kapacitor list topic-handlers
        on: '{newest}'
        shows: class-alerts pager post

  - title: A task is not
    text: We define a task on {previous} only. **{newest} has no task**, so nobody would page if {previous} failed.
    notes: >-
      This is the usual mistake in a new cluster. Tasks and templates are not replicated, and neither is the data. Our
      members can share tasks with the option share-tasks, which is off by default.
    do:
      - run: kapacitor define queue -tick queue.tick
        on: '{previous}'
      - run: kapacitor list tasks
        on: '{previous}'
        shows: queue stream disabled
      - run: kapacitor list tasks
        on: '{newest}'
        lacks: queue

  - title: Two tasks, one page
    text: >-
      Now both run the task, and both raise the alert. The inbox gets it **once**. Try it yourself in the exercise
      *Build your first cluster*.
    notes: >-
      The cluster duplicates the work and deduplicates the alerts. When you finish, the lab removes the two members
      again, and offers the exercise.
    do:
      - run: kapacitor define queue -tick queue.tick
        on: '{newest}'
      - run: kapacitor enable queue
        on: '{newest}'
      - run: kapacitor enable queue
        on: '{previous}'
      - series: { name: class, text: "every 1s\nclass_queue length: 500" }
      - wait: { is: delivered, event: mail-queue, level: CRITICAL, by: one }
        limit: 30s
        says: the page
      - wait: { is: settled, event: mail-queue, level: CRITICAL }
        limit: 20s
        says: both members to know that it was sent
      - series: { name: class, text: "every 1s\nclass_queue length: 0" }
      - wait: { is: delivered, event: mail-queue, level: OK, by: one }
        limit: 30s
        says: the queue to recover
