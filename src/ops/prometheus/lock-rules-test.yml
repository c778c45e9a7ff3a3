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
              summary: 'Instance a can use only 2 servers of the store. If one more fails, no lock can be acquired'
              runbook: Open /actuator/health/lock on the instance to see which servers cannot be used. Bring those servers back before you restart any other server.
      - eval_time: 6m
        alertname: LockQuorumLost
      - eval_time: 10m
        alertname: LockQuorumLost
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: 'Instance a cannot acquire locks, because the store is unavailable (usable servers: 1)'
              runbook: Open /actuator/health/lock on the instance. It names each server of the store that cannot be used, and gives the reason. Start the servers that are down. A quarantine after a restart ends by itself.
  # A store with a single server is not reported as at risk
  - interval: 30s
    input_series:
      - series: 'lock_nodes_voting{instance="a"}'
        values: '1x20'
      - series: 'lock_nodes_quorum{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 8m
        alertname: LockQuorumAtRisk
  # A server that is unusable only for a moment causes no alert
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
              summary: 'Instance a cannot use the server redis-1:6379, which is down or refuses writes'
              runbook: Open /actuator/health/lock on the instance to see the reason. If the server is down, start it. If it refuses writes, check whether it has become a replica, and whether its disk or memory is full.
  - interval: 30s
    input_series:
      - series: 'lock_lost_total{instance="a", name="orders", cause="not_renewed"}'
        values: '0x10 1x20'
      - series: 'lock_lost_total{instance="a", name="orders", cause="held_too_long"}'
        values: '0x10 1x20'
      - series: 'lock_renewal_margin_share{instance="a", node="redis-1:6379"}'
        values: '0.66x10 0.3x20'
      - series: 'lock_renewal_margin_seconds_count{instance="a", node="redis-1:6379"}'
        values: '0+3x30'
      # This instance has renewed nothing since its last, late renewal
      - series: 'lock_renewal_margin_share{instance="b", node="redis-1:6379"}'
        values: '0.3x30'
      - series: 'lock_renewal_margin_seconds_count{instance="b", node="redis-1:6379"}'
        values: '9x30'
      - series: 'lock_node_quarantines_total{instance="a", node="redis-1:6379", cause="emptied"}'
        values: '0x10 1x20'
      - series: 'lock_node_quarantines_total{instance="a", node="redis-2:6379", cause="new"}'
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
              summary: 'Instance a has lost the lock orders while it was holding it (cause: not_renewed)'
              runbook: Another instance may have run the same work at the same time. Check that the writes of that work are protected by the fencing token. To find the cause, look at the log and the audit events of the instance, at pauses of its JVM, and at the store.
      - eval_time: 4m
        alertname: LockRenewalMarginLow
      - eval_time: 7m
        alertname: LockRenewalMarginLow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, node: 'redis-1:6379'}
            exp_annotations:
              summary: 'Instance a renews its leases on redis-1:6379 late, with only 30% of the lease time left'
              runbook: Normally, two thirds of the lease time are left at a renewal. Check lock_wakeups_late_seconds_max for pauses of the JVM, and check lock_node_latency_seconds and the CPU of the server for a slow store. Until you have removed the cause, a longer lock.lease-time makes the loss of a lock less likely.
      - eval_time: 4m
        alertname: LockNodeRestarted
      - eval_time: 7m
        alertname: LockNodeRestarted
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, node: 'redis-1:6379', cause: emptied}
            exp_annotations:
              summary: 'The server redis-1:6379 was quarantined, and grants no new locks for a while (cause: emptied)'
              runbook: The server may have forgotten locks that are still held. Its quarantine ends by itself. Until then, do not restart another server of the store. Find out who restarted, emptied or restored the server, and whether it has lost its data.
      - eval_time: 4m
        alertname: LockClockAhead
      - eval_time: 7m
        alertname: LockClockAhead
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, node: 'redis-1:6379'}
            exp_annotations:
              summary: 'The server redis-1:6379 refuses locks to instance a, because the clock of that instance is too far ahead'
              runbook: Correct the clock of the instance or of the server, whichever is wrong. The server grants no locks to this instance until the instance is ahead by less than lock.max-clock-skew.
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
              summary: 'Instance a has held the lock orders for an hour without releasing it'
              runbook: Open /actuator/locks on the instance to see which thread holds the lock. If that thread hangs, force the release of the lock. Set lock.max-hold so that such a lock is given up automatically.
  # Two locks are acquired equally often, but only one of them moves between instances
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
              summary: 'The lock stock of shop moves from one instance to another 40 times a second'
              runbook: Each move takes at least one round trip to the store, during which nobody holds the lock. Do more work in each call, use more specific keys, or let one instance do all of this work. If the lock has the setting "retain", remove it, because it adds a round trip to each move.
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
              summary: 'The role reports of shop has no leader'
              runbook: Open /actuator/leadership on each instance to see why it does not lead. The instance may be paused, may be in its cooldown after it gave up the role, or may be unable to reach the store.
      - eval_time: 10m
        alertname: LockLeaderFlapping
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, role: reports}
            exp_annotations:
              summary: 'The role reports of shop has changed its leader 20 times in ten minutes'
              runbook: Look at the label "cause" of lock_leader_transitions_total. If leaders lose the role, look for pauses of their JVMs and for problems of the store. If they hand it over on purpose, check lock.leader.priority, lock.leader.min-tenure and lock.leader.max-tenure.
  # The gauge has no value until the log has been checked for the first time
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
              summary: 'The audit log of instance a was changed after it was written'
              runbook: Open /actuator/auditevents?type=AUDIT_CHAIN_BROKEN to see where the log was changed, and find out who can write to it. If the machine has crashed, the cause may only be an incomplete last entry before the crash. Move the log elsewhere to keep it as evidence. The alert then ends within an hour.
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
              summary: 'The job Catalog.refresh of shop has been paused for more than a day'
              runbook: Unless the pause is meant to last, resume the job in the console or through /actuator/lockjobs.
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
              summary: 'The job invoices of shop is overdue by 2m 0s'
              runbook: Open the console or /actuator/lockjobs to see whether the job is running. If it is running, take a thread dump on that instance. If it is not running, check that an instance schedules the job and has a free scheduler thread. Also check that the store answers, and that the lock of the job is free or its role has a leader.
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
              summary: 'The job invoices of shop is failing (failed runs in a row: 1)'
              runbook: Open the console or /actuator/lockjobs to see the error and the items that have failed. The log has the stack trace. Remove the cause, and then run the job from the console. That run repeats the scheduled time that has failed.
      - eval_time: 2h3m
        alertname: LockJobFailing
  - interval: 1m
    input_series:
      - series: 'lock_leader_containers_stopped{job="shop", instance="a", role="orders"}'
        values: '0 1 1 1 0'
    alert_rule_test:
      - eval_time: 2m
        alertname: LockListenerStopped
      - eval_time: 3m
        alertname: LockListenerStopped
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, instance: a, role: orders}
            exp_annotations:
              summary: 'Instance a leads the role orders, but a listener container has stopped, so no instance consumes its messages'
              runbook: Open /actuator/health/leadership on the instance to see which container has stopped, and look for the cause in the log. Remove the cause and restart the instance, or pause the role on it so that another instance consumes.
      - eval_time: 4m
        alertname: LockListenerStopped
  # The first server stays out of sync. The second is new and later restarts, and the third is down
  - interval: 1m
    input_series:
      - series: 'lock_node_in_sync{instance="a", node="redis-1:6379"}'
        values: '1x4 0x40'
      - series: 'lock_node_usable{instance="a", node="redis-1:6379"}'
        values: '1x45'
      - series: 'lock_node_in_sync{instance="a", node="redis-2:6379"}'
        values: '0 0 1x7 0x25 1x9'
      - series: 'lock_node_usable{instance="a", node="redis-2:6379"}'
        values: '1x9 0 1x34'
      - series: 'lock_node_in_sync{instance="a", node="redis-3:6379"}'
        values: '0x45'
      - series: 'lock_node_usable{instance="a", node="redis-3:6379"}'
        values: '0x45'
    alert_rule_test:
      - eval_time: 34m
        alertname: LockNodeNotInSync
      - eval_time: 35m
        alertname: LockNodeNotInSync
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, node: "redis-1:6379"}
            exp_annotations:
              summary: 'Instance a has seen the server redis-1:6379 out of sync for half an hour'
              runbook: Do not restart another server of the store. Open /actuator/health/lock on the instance, where "syncDetail" says what the server is waiting for. See 'A server is not in sync' on the page 'Troubleshooting'.
  # The deployment of a does not end. That of b takes 25 minutes, and a server of c is down
  - interval: 1m
    input_series:
      - series: 'lock_instances_agree{instance="a"}'
        values: '1x4 0x40'
      - series: 'lock_node_usable{instance="a", node="redis-1:6379"}'
        values: '1x45'
      - series: 'lock_instances_agree{instance="b"}'
        values: '1x4 0x25 1x14'
      - series: 'lock_instances_agree{instance="c"}'
        values: '0x45'
      - series: 'lock_node_usable{instance="c", node="redis-1:6379"}'
        values: '0x45'
    alert_rule_test:
      - eval_time: 34m
        alertname: LockInstancesDisagree
      - eval_time: 35m
        alertname: LockInstancesDisagree
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 'Instance a has disagreed with another instance about the servers of the store for half an hour'
              runbook: Open /actuator/health/lock on the instance, where "disagreement" says what differs. Finish the deployment, or give all instances the same lock.nodes and lock.quorum. Until then, do not restart a server of the store.
  # One scrape that shows a conflict is enough
  - interval: 1m
    input_series:
      - series: 'lock_conflict{instance="a"}'
        values: '0 0 1 0x10'
    alert_rule_test:
      - eval_time: 1m
        alertname: LockConflict
      - eval_time: 5m
        alertname: LockConflict
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: 'Instance a and another instance may hold the same lock at the same time'
              runbook: Open /actuator/health/lock on the instance, where "conflict" names the other instance. If the conflict has ended, search the log for it. Stop the instances that have the wrong store or the wrong lock.nodes, and check what both have written.
      - eval_time: 8m
        alertname: LockConflict
  # A leader that shuts down has not lost its role
  - interval: 1m
    input_series:
      - series: 'lock_leader_transitions_total{instance="a", role="reports", transition="revoked", cause="expired"}'
        values: '0 0 1x10'
      - series: 'lock_leader_transitions_total{instance="b", role="reports", transition="revoked", cause="shutdown"}'
        values: '0 0 1x10'
    alert_rule_test:
      - eval_time: 1m
        alertname: LockRoleLost
      - eval_time: 2m
        alertname: LockRoleLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, role: reports, transition: revoked, cause: expired}
            exp_annotations:
              summary: 'Instance a has lost the role reports while it was the leader (cause: expired)'
              runbook: The next leader may have begun while this one was still working. Check that the writes of that work are protected by the fencing token. To find the cause, look at the log of the instance, at pauses of its JVM, and at the store.
      - eval_time: 8m
        alertname: LockRoleLost
  # A lock that a new instance has held since its first scrape has not been held for an hour
  - interval: 1m
    input_series:
      - series: 'lock_held{instance="a", name="orders"}'
        values: '1x60'
      - series: 'lock_hold_seconds_count{instance="a", name="orders", outcome="released"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: LockHeldLong
      - eval_time: 59m
        alertname: LockHeldLong
