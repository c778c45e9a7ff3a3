rule_files: [lock-rules.yml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - series: 'lock_nodes_voting{instance="a"}'
        values: '3x4 2x10 1x10'
      - series: 'lock_nodes_quorum{instance="a"}'
        values: '2x24'
    alert_rule_test:
      - eval_time: 2m
        alertname: LockQuorumAtRisk
      - eval_time: 6m
        alertname: LockQuorumAtRisk
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'a sees 2 nodes vote: if one more fails, no lock can be acquired'
              runbook: Start the nodes that are down before you restart anything else. Health "lock" names them.
      - eval_time: 6m
        alertname: LockQuorumLost
      - eval_time: 10m
        alertname: LockQuorumLost
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: 'a sees only 1 nodes vote: no lock can be acquired'
              runbook: Start the nodes that are down. Health "lock" of the instance names them, with the reason.
  # One node is a quorum of one, and not at risk for that
  - interval: 30s
    input_series:
      - series: 'lock_nodes_voting{instance="a"}'
        values: '1x20'
      - series: 'lock_nodes_quorum{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 8m
        alertname: LockQuorumAtRisk
  # A node that is unusable for a moment is no alert
  - interval: 30s
    input_series:
      - series: 'lock_node_usable{instance="a", node="redis-1:6379"}'
        values: '1x10 0x10'
      - series: 'lock_node_usable{instance="a", node="redis-2:6379"}'
        values: '1x14 0 1x10'
    alert_rule_test:
      - eval_time: 5m30s
        alertname: LockNodeUnusable
      - eval_time: 7m30s
        alertname: LockNodeUnusable
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, node: 'redis-1:6379'}
            exp_annotations:
              summary: 'a cannot use redis-1:6379, which is down or takes no writes'
              runbook: Health "lock" of the instance gives the reason. Start the node if it is down. If it takes no writes, it has become a replica, or its disk or memory is full.
  - interval: 30s
    input_series:
      - series: 'lock_lost_total{instance="a", name="orders", cause="not_renewed"}'
        values: '0x10 1x20'
      - series: 'lock_lost_total{instance="a", name="orders", cause="held_too_long"}'
        values: '0x10 1x20'
      - series: 'lock_renewal_margin_share{instance="a", node="redis-1:6379"}'
        values: '0.66x10 0.3x20'
      - series: 'lock_node_quarantines_total{instance="a", node="redis-1:6379", cause="emptied"}'
        values: '0x10 1x20'
      - series: 'lock_clock_ahead_total{instance="a", node="redis-1:6379"}'
        values: '0x10 3x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: LockLeaseLost
      - eval_time: 7m
        alertname: LockLeaseLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, name: orders, cause: not_renewed}
            exp_annotations:
              summary: 'a has lost a lease on orders: not_renewed'
              runbook: Check the audit events of the instance around that time, pauses of its JVM, and the nodes. Check that the work sent its token with each write.
      - eval_time: 4m
        alertname: LockRenewalMarginLow
      - eval_time: 7m
        alertname: LockRenewalMarginLow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, node: 'redis-1:6379'}
            exp_annotations:
              summary: 'a renews its leases on redis-1:6379 with 30% of the lease time left'
              runbook: Two thirds are normal. Check lock_wakeups_late_seconds_max (pauses of the JVM), lock_node_latency_seconds and the CPU of the node. A longer lease time helps meanwhile.
      - eval_time: 4m
        alertname: LockNodeRestarted
      - eval_time: 7m
        alertname: LockNodeRestarted
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, node: 'redis-1:6379', cause: emptied}
            exp_annotations:
              summary: 'redis-1:6379 does not vote for a while (emptied)'
              runbook: The node may have forgotten grants. Restart no other node until it votes again. Find out who restarted, emptied or restored it, and whether it lost its data.
      - eval_time: 4m
        alertname: LockClockAhead
      - eval_time: 7m
        alertname: LockClockAhead
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, node: 'redis-1:6379'}
            exp_annotations:
              summary: 'redis-1:6379 refuses a, whose clock is too far ahead'
              runbook: Correct the clock of the instance or of the node. Until then the instance gets no locks from that node.
  - interval: 1m
    input_series:
      - series: 'lock_held{instance="a", name="orders"}'
        values: '1x150'
      - series: 'lock_hold_seconds_count{instance="a", name="orders", outcome="released"}'
        values: '7x150'
      - series: 'lock_hold_seconds_count{instance="a", name="orders", outcome="lost"}'
        values: '0x150'
      - series: 'lock_held{instance="a", name="busy"}'
        values: '1x150'
      - series: 'lock_hold_seconds_count{instance="a", name="busy", outcome="released"}'
        values: '0+1x150'
      - series: 'lock_hold_seconds_count{instance="a", name="busy", outcome="lost"}'
        values: '0x150'
    alert_rule_test:
      - eval_time: 90m
        alertname: LockHeldLong
        exp_alerts:
          - exp_labels: {severity: info, instance: a, name: orders}
            exp_annotations:
              summary: 'a has held orders for an hour without a release'
              runbook: The endpoint "locks" names the thread. If it hangs, force the release of the lock with its token, and set max-hold.
  # Of two locks that are taken as often, only one goes from instance to instance
  - interval: 30s
    input_series:
      - series: 'lock_handoffs_total{job="shop", instance="a", name="stock", to="another"}'
        values: '0+600x40'
      - series: 'lock_handoffs_total{job="shop", instance="b", name="stock", to="another"}'
        values: '0+600x40'
      - series: 'lock_handoffs_total{job="shop", instance="a", name="orders", to="another"}'
        values: '0+60x40'
      - series: 'lock_handoffs_total{job="shop", instance="a", name="orders", to="same_instance"}'
        values: '0+1200x40'
    alert_rule_test:
      - eval_time: 4m
        alertname: LockHandedOverOften
      - eval_time: 15m
        alertname: LockHandedOverOften
        exp_alerts:
          - exp_labels: {severity: info, job: shop, name: stock}
            exp_annotations:
              summary: 'stock of shop goes to another instance that waits for it 40 times a second'
              runbook: Each time costs a round trip or more, in which nobody holds the lock. Do more work each time, lock finer keys, or let one instance do the work. Remove "retain" if the lock has it, as that costs one more round trip.
  - interval: 30s
    input_series:
      - series: 'lock_leader_status{job="shop", instance="a", role="reports"}'
        values: '1x10 0x20'
      - series: 'lock_leader_status{job="shop", instance="b", role="reports"}'
        values: '0x30'
      - series: 'lock_leader_status{job="shop", instance="b", role="mail"}'
        values: '1x30'
      - series: 'lock_leader_transitions_total{job="shop", instance="a", role="reports", transition="granted", cause="expired"}'
        values: '0+1x30'
      - series: 'lock_leader_transitions_total{job="shop", instance="a", role="reports", transition="revoked", cause="quorum_lost"}'
        values: '0+1x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: LockRoleWithoutLeader
      - eval_time: 9m
        alertname: LockRoleWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, role: reports}
            exp_annotations:
              summary: 'reports of shop has no leader'
              runbook: The endpoint "leadership" of each instance shows why it does not lead (paused, cooldown, no quorum).
      - eval_time: 10m
        alertname: LockLeaderFlapping
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, role: reports}
            exp_annotations:
              summary: 'reports of shop changed its leader 20 times in ten minutes'
              runbook: Check the causes in lock_leader_transitions_total. Lost terms point to pauses or to nodes, planned changes to priorities or tenures.
  # There is no number before the first check
  - interval: 30s
    input_series:
      - series: 'lock_audit_broken{instance="a"}'
        values: 'NaN 0x10 1x10'
      - series: 'lock_audit_broken{instance="b"}'
        values: 'NaN 0x20'
    alert_rule_test:
      - eval_time: 0m
        alertname: LockAuditChainBroken
      - eval_time: 5m
        alertname: LockAuditChainBroken
      - eval_time: 8m
        alertname: LockAuditChainBroken
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'The audit log of a was changed after it was written'
              runbook: The endpoint "auditevents" with type=AUDIT_CHAIN_BROKEN shows where. Find out who can write to the log. If the machine has crashed, the last entry before that may only be incomplete. Move the log elsewhere to keep it. The alert ends within an hour.
  - interval: 1m
    input_series:
      - series: 'lock_job_paused_seconds{job="shop", instance="a", exported_job="Catalog.refresh"}'
        values: '86000+60x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: LockJobPaused
      - eval_time: 10m
        alertname: LockJobPaused
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, exported_job: Catalog.refresh}
            exp_annotations:
              summary: 'Catalog.refresh of shop has been paused for more than a day'
              runbook: Resume it in the console, or with the endpoint "lockjobs", unless the pause is meant to last.
  # Two instances cause one alert, which ends with the next run. A short delay causes none
  - interval: 30s
    input_series:
      - series: 'lock_job_overdue_seconds{job="shop", instance="a", exported_job="invoices"}'
        values: '0x3 30+30x5 0x5'
      - series: 'lock_job_overdue_seconds{job="shop", instance="b", exported_job="invoices"}'
        values: '0x3 29+30x5 0x5'
      - series: 'lock_job_overdue_seconds{job="shop", instance="a", exported_job="Catalog.refresh"}'
        values: '0x5 12 42 0x8'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: LockJobOverdue
      - eval_time: 3m30s
        alertname: LockJobOverdue
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, exported_job: invoices}
            exp_annotations:
              summary: 'invoices of shop is overdue by 2m 0s'
              runbook: The console or the endpoint "lockjobs" shows whether the job is running. If it is, take a thread dump on that instance. If it is not, check that an instance schedules it and has a free scheduler thread, that its lock is free or its role has a leader, and that the store answers.
      - eval_time: 5m
        alertname: LockJobOverdue
  # One failure of a daily job is reported until a run succeeds. A frequent job that recovers is not reported
  - interval: 1m
    input_series:
      - series: 'lock_job_failures{job="shop", instance="a", exported_job="invoices"}'
        values: '0 1x120 0x5'
      - series: 'lock_job_failures{job="shop", instance="a", exported_job="Catalog.refresh"}'
        values: '0 1 2 0x114 1 2 3 4 0x5'
    alert_rule_test:
      - eval_time: 2m
        alertname: LockJobFailing
      - eval_time: 2h
        alertname: LockJobFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, exported_job: invoices}
            exp_annotations:
              summary: 'invoices of shop is failing (failed runs in a row: 1)'
              runbook: The console or the endpoint "lockjobs" shows the error and the items that failed, and the log has the stack trace. Remove the cause, then run the job, which repeats the scheduled time that failed.
      - eval_time: 2h3m
        alertname: LockJobFailing
