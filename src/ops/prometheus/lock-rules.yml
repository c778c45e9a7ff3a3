# Prometheus alerts for applications that use Quorum Lock. A "node" in the name of a metric or an alert is a server of the lock store.
# The annotation "runbook" of each alert says what to do. lock-rules-test.yml expects the same texts, so change both files together.
groups:
  - name: lock
    rules:
      - alert: LockQuorumLost
        expr: lock_nodes_voting < lock_nodes_quorum
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'Instance {{ $labels.instance }} cannot acquire locks, because the store is unavailable (usable servers: {{ $value }})'
          runbook: Open /actuator/health/lock on the instance. It names each server of the store that cannot be used, and gives the reason. Start the servers that are down. A quarantine after a restart ends by itself.
      - alert: LockQuorumAtRisk
        expr: lock_nodes_voting == lock_nodes_quorum and lock_nodes_quorum > 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} can use only {{ $value }} servers of the store. If one more fails, no lock can be acquired'
          runbook: Open /actuator/health/lock on the instance to see which servers cannot be used. Bring those servers back before you restart any other server.
      - alert: LockNodeUnusable
        expr: lock_node_usable == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} cannot use the server {{ $labels.node }}, which is down or refuses writes'
          runbook: Open /actuator/health/lock on the instance to see the reason. If the server is down, start it. If it refuses writes, check whether it has become a replica, and whether its disk or memory is full.
      # The next two states are normal while servers restart or a deployment changes them. Raise "for" if such a deployment, or your
      # lock.restart-guard, lasts longer. A server that is down causes them too, but LockNodeUnusable reports that.
      - alert: LockNodeNotInSync
        expr: lock_node_in_sync == 0 and lock_node_usable == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} has seen the server {{ $labels.node }} out of sync for half an hour'
          runbook: Do not restart another server of the store. Open /actuator/health/lock on the instance, where "syncDetail" says what the server is waiting for. See 'A server is not in sync' on the page 'Troubleshooting'.
      - alert: LockInstancesDisagree
        expr: lock_instances_agree == 0 unless ignoring (node) lock_node_usable == 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} has disagreed with another instance about the servers of the store for half an hour'
          runbook: Open /actuator/health/lock on the instance, where "disagreement" says what differs. Finish the deployment, or give all instances the same lock.nodes and lock.quorum. Until then, do not restart a server of the store.
      # A conflict may be short, so the alert outlasts it
      - alert: LockConflict
        expr: max_over_time(lock_conflict[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: 'Instance {{ $labels.instance }} and another instance may hold the same lock at the same time'
          runbook: Open /actuator/health/lock on the instance, where "conflict" names the other instance. If the conflict has ended, search the log for it. Stop the instances that have the wrong store or the wrong lock.nodes, and check what both have written.
      - alert: LockLeaseLost
        expr: increase(lock_lost_total{cause!="held_too_long"}[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} has lost the lock {{ $labels.name }} while it was holding it (cause: {{ $labels.cause }})'
          runbook: Another instance may have run the same work at the same time. Check that the writes of that work are protected by the fencing token. To find the cause, look at the log and the audit events of the instance, at pauses of its JVM, and at the store.
      # The share keeps its last value while an idle instance renews nothing
      - alert: LockRenewalMarginLow
        expr: lock_renewal_margin_share < 0.4 and increase(lock_renewal_margin_seconds_count[5m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} renews its leases on {{ $labels.node }} late, with only {{ $value | humanizePercentage }} of the lease time left'
          runbook: Normally, two thirds of the lease time are left at a renewal. Check lock_wakeups_late_seconds_max for pauses of the JVM, and check lock_node_latency_seconds and the CPU of the server for a slow store. Until you have removed the cause, a longer lock.lease-time makes the loss of a lock less likely.
      # Without the offset, the alert would report an instance that has held a lock since its start a minute ago
      - alert: LockHeldLong
        expr: min_over_time(lock_held[1h]) > 0 and lock_held offset 1h > 0 and sum without (outcome) (increase(lock_hold_seconds_count[1h])) == 0
        labels:
          severity: info
        annotations:
          summary: 'Instance {{ $labels.instance }} has held the lock {{ $labels.name }} for an hour without releasing it'
          runbook: Open /actuator/locks on the instance to see which thread holds the lock. If that thread hangs, force the release of the lock. Set lock.max-hold so that such a lock is given up automatically.
      - alert: LockHandedOverOften
        expr: sum by (job, name) (rate(lock_handoffs_total{to="another"}[5m])) > 10
        for: 5m
        labels:
          severity: info
        annotations:
          summary: 'The lock {{ $labels.name }} of {{ $labels.job }} moves from one instance to another {{ $value | humanize }} times a second'
          runbook: Each move takes at least one round trip to the store, during which nobody holds the lock. Do more work in each call, use more specific keys, or let one instance do all of this work. If the lock has the setting "retain", remove it, because it adds a round trip to each move.
      - alert: LockRoleLost
        expr: increase(lock_leader_transitions_total{transition="revoked", cause=~"quorum_lost|expired"}[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Instance {{ $labels.instance }} has lost the role {{ $labels.role }} while it was the leader (cause: {{ $labels.cause }})'
          runbook: The next leader may have begun while this one was still working. Check that the writes of that work are protected by the fencing token. To find the cause, look at the log of the instance, at pauses of its JVM, and at the store.
      - alert: LockRoleWithoutLeader
        expr: max by (job, role) (lock_leader_status) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The role {{ $labels.role }} of {{ $labels.job }} has no leader'
          runbook: Open /actuator/leadership on each instance to see why it does not lead. The instance may be paused, may be in its cooldown after it gave up the role, or may be unable to reach the store.
      - alert: LockListenerStopped
        expr: lock_leader_containers_stopped > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'Instance {{ $labels.instance }} leads the role {{ $labels.role }}, but a listener container has stopped, so no instance consumes its messages'
          runbook: Open /actuator/health/leadership on the instance to see which container has stopped, and look for the cause in the log. Remove the cause and restart the instance, or pause the role on it so that another instance consumes.
      - alert: LockLeaderFlapping
        expr: sum by (job, role) (increase(lock_leader_transitions_total{transition="granted"}[10m])) > 4
        labels:
          severity: warning
        annotations:
          summary: 'The role {{ $labels.role }} of {{ $labels.job }} has changed its leader {{ $value }} times in ten minutes'
          runbook: Look at the label "cause" of lock_leader_transitions_total. If leaders lose the role, look for pauses of their JVMs and for problems of the store. If they hand it over on purpose, check lock.leader.priority, lock.leader.min-tenure and lock.leader.max-tenure.
      - alert: LockNodeRestarted
        expr: increase(lock_node_quarantines_total{cause!="new"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'The server {{ $labels.node }} was quarantined, and grants no new locks for a while (cause: {{ $labels.cause }})'
          runbook: The server may have forgotten locks that are still held. Its quarantine ends by itself. Until then, do not restart another server of the store. Find out who restarted, emptied or restored the server, and whether it has lost its data.
      - alert: LockClockAhead
        expr: increase(lock_clock_ahead_total[10m]) > 0
        labels:
          severity: critical
        annotations:
          summary: 'The server {{ $labels.node }} refuses locks to instance {{ $labels.instance }}, because the clock of that instance is too far ahead'
          runbook: Correct the clock of the instance or of the server, whichever is wrong. The server grants no locks to this instance until the instance is ahead by less than lock.max-clock-skew.
      - alert: LockAuditChainBroken
        expr: lock_audit_broken > 0
        labels:
          severity: warning
        annotations:
          summary: 'The audit log of instance {{ $labels.instance }} was changed after it was written'
          runbook: Open /actuator/auditevents?type=AUDIT_CHAIN_BROKEN to see where the log was changed, and find out who can write to it. If the machine has crashed, the cause may only be an incomplete last entry before the crash. Move the log elsewhere to keep it as evidence. The alert then ends within an hour.
      # Prometheus renames the meter's tag "job" to "exported_job", because it has a label "job" of its own
      - alert: LockJobPaused
        expr: max by (job, exported_job) (lock_job_paused_seconds) > 86400
        labels:
          severity: warning
        annotations:
          summary: 'The job {{ $labels.exported_job }} of {{ $labels.job }} has been paused for more than a day'
          runbook: Unless the pause is meant to last, resume the job in the console or through /actuator/lockjobs.
      # The library knows each job's schedule, so this rule needs no thresholds
      - alert: LockJobOverdue
        expr: max by (job, exported_job) (lock_job_overdue_seconds) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The job {{ $labels.exported_job }} of {{ $labels.job }} is overdue by {{ $value | humanizeDuration }}'
          runbook: Open the console or /actuator/lockjobs to see whether the job is running. If it is running, take a thread dump on that instance. If it is not running, check that an instance schedules the job and has a free scheduler thread. Also check that the store answers, and that the lock of the job is free or its role has a leader.
      # The alert lasts until a run succeeds, however seldom the job is due
      - alert: LockJobFailing
        expr: max by (job, exported_job) (lock_job_failures) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The job {{ $labels.exported_job }} of {{ $labels.job }} is failing (failed runs in a row: {{ $value }})'
          runbook: Open the console or /actuator/lockjobs to see the error and the items that have failed. The log has the stack trace. Remove the cause, and then run the job from the console. That run repeats the scheduled time that has failed.
