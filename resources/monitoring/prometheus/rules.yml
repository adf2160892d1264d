# Alerting rules for Prometheus. They expect the members in a job named "kapacitor".
groups:
  - name: kapacitor
    rules:
      - alert: KapacitorDown
        expr: up{job="kapacitor"} == 0 or absent(up{job="kapacitor"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Prometheus can't reach {{ or $labels.instance "any member" }}.

      - alert: KapacitorMemberDead
        expr: max by (job) (kapacitor_members{status="dead"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: A member can't reach another one. Run kapacitorctl member list.

      # increase() misses a loss before the first scrape. The other two parts catch it for a new handler, and after a restart.
      - alert: KapacitorAlertLost
        expr: |
          increase(kapacitor_handler_given_up_total[15m]) > 0
          or (kapacitor_handler_given_up_total > 0 unless last_over_time(kapacitor_handler_given_up_total[1d] offset 15m))
          or (kapacitor_handler_given_up_total > 0 and on (job, instance) kapacitor_uptime_seconds < 900)
        labels: { severity: critical }
        annotations:
          summary: The handler {{ $labels.topic }}/{{ $labels.handler }} on {{ $labels.instance }} has given up on an alert. The member's log says why.

      # This counter includes what handlers give up, which the rule above reports.
      - alert: KapacitorAlertDropped
        expr: |
          increase(kapacitor_alerts_dropped_total[15m]) > 0
          unless on (job, instance) increase(kapacitor_handler_given_up_total[15m]) > 0
          or increase(kapacitor_alerts_missed_total[15m]) > 0
        labels: { severity: critical }
        annotations:
          summary: The member {{ $labels.instance }} has dropped an alert. Its log says why.

      - alert: KapacitorReceiverDown
        expr: max by (job, topic, handler) (kapacitor_handler_oldest_seconds) > 300
        labels: { severity: critical }
        annotations:
          summary: An alert has waited over five minutes for the handler {{ $labels.topic }}/{{ $labels.handler }}.

      - alert: KapacitorWarnings
        expr: kapacitor_warnings > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The member {{ $labels.instance }} has warnings. Read them there at /kapacitor/v1/cluster.

      # Fires while Prometheus can reach a member. Route it to a dead man's switch, and never to a person.
      - alert: KapacitorHeartbeat
        expr: count by (job) (up{job="kapacitor"} == 1)
        labels: { severity: none }
        annotations:
          summary: Prometheus is watching Kapacitor. This is not a fault.
