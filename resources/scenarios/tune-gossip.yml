# Measures what the guide says about the three gossip options: each buys time with traffic.
title: Tune the gossip
description: The three gossip options trade traffic against time. The lab measures both.
lesson: 10
about: 90s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: Slow gossip
    text: >-
      Each member gossips to **1** other every **2 s**. {newest} leaves and joins six times, and we measure how long that
      news takes.
    notes: >-
      The options are in the section [cluster]. Probes carry news too, so it never takes the full 2 s. The packets are
      counted in the half second after each join.
    do:
      - heal: all
      - set: { cluster.gossip-interval: 2s, cluster.gossip-members: 1, cluster.gossip-sync-interval: 4s }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - measure: { of: news }
        as: 1 every 2 s

  - title: Gossip more often
    text: We lower `gossip-interval` to its default, **200 ms**. Compare the time and the packets.
    notes: The members gossip only while they have news, so an idle cluster sends no more than before.
    do:
      - set: { cluster.gossip-interval: 200ms }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - measure: { of: news }
        as: 1 every 200 ms

  - title: Gossip to more members
    text: >-
      We raise `gossip-members` to its default, **3**. That sends more packets at once. With three members, chance
      plays a large part, so the time **may fall or rise**. The option pays off in a large cluster.
    notes: In so small a cluster, one round reaches nearly everybody anyway, so this time may be longer or shorter than the last.
    do:
      - set: { cluster.gossip-members: 3 }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - measure: { of: news }
        as: 3 every 200 ms

  - title: Full syncs
    text: >-
      A member that has missed news catches up in a *full sync* with another. With `gossip-sync-interval` at **4 s**,
      that is cheap.
    notes: The default is 30 s, which would be too long to watch. A sync has two sides, and counts for both members.
    do:
      - measure: { of: syncs }
        as: every 4 s

  - title: Sync more often
    text: At **500 ms**, a member catches up sooner, and pays for it all the time. In most clusters, the defaults are right.
    notes: >-
      Change these options only if members are often out of date. When you finish, the lab gets its own values back.
    do:
      - set: { cluster.gossip-sync-interval: 500ms }
      - wait: { is: members-agree }
        limit: 60s
        says: all members to list each other as alive
      - measure: { of: syncs }
        as: every 500 ms
      - expect: { is: faster, of: every 500 ms, than: every 4 s }
        says: less time between syncs
      - expect: { is: cheaper, of: every 4 s, than: every 500 ms }
        says: more traffic
