# Alerts for applications that take locks. Each has a line in the runbook: src/docs/operations.adoc
groups:
  - name: lock
    rules:
      - alert: LockQuorumLost
        expr: lock_nodes_voting < lock_nodes_quorum
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} sees only {{ $value }} nodes vote: no lock can be acquired'
          runbook: Start the nodes that are down. Health "lock" of the instance names them, with the reason.
      - alert: LockQuorumAtRisk
        expr: lock_nodes_voting == lock_nodes_quorum and lock_nodes_quorum > 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} sees {{ $value }} nodes vote: if one more fails, no lock can be acquired'
          runbook: Start the nodes that are down before you restart anything else. Health "lock" names them.
      - alert: LockNodeUnusable
        expr: lock_node_usable == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot use {{ $labels.node }}, which is down or takes no writes'
          runbook: Health "lock" of the instance gives the reason. Start the node if it is down. If it takes no writes, it has become a replica, or its disk or memory is full.
      - alert: LockLeaseLost
        expr: increase(lock_lost_total{cause!="held_too_long"}[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has lost a lease on {{ $labels.name }}: {{ $labels.cause }}'
          runbook: Check the audit events of the instance around that time, pauses of its JVM, and the nodes. Check that the work sent its token with each write.
      - alert: LockRenewalMarginLow
        expr: lock_renewal_margin_share < 0.4
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} renews its leases on {{ $labels.node }} with {{ $value | humanizePercentage }} of the lease time left'
          runbook: Two thirds are normal. Check lock_wakeups_late_seconds_max (pauses of the JVM), lock_node_latency_seconds and the CPU of the node. A longer lease time helps meanwhile.
      - alert: LockHeldLong
        expr: min_over_time(lock_held[1h]) > 0 and sum without (outcome) (increase(lock_hold_seconds_count[1h])) == 0
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.instance }} has held {{ $labels.name }} for an hour without a release'
          runbook: The endpoint "locks" names the thread. If it hangs, force the release of the lock with its token, and set max-hold.
      - alert: LockHandedOverOften
        expr: sum by (job, name) (rate(lock_handoffs_total{to="another"}[5m])) > 10
        for: 5m
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.name }} of {{ $labels.job }} goes to another instance that waits for it {{ $value | humanize }} times a second'
          runbook: Each time costs a round trip or more, in which nobody holds the lock. Do more work each time, lock finer keys, or let one instance do the work. Remove "retain" if the lock has it, as that costs one more round trip.
      - alert: LockRoleWithoutLeader
        expr: max by (job, role) (lock_leader_status) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.role }} of {{ $labels.job }} has no leader'
          runbook: The endpoint "leadership" of each instance shows why it does not lead (paused, cooldown, no quorum).
      - alert: LockLeaderFlapping
        expr: sum by (job, role) (increase(lock_leader_transitions_total{transition="granted"}[10m])) > 4
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.role }} of {{ $labels.job }} changed its leader {{ $value }} times in ten minutes'
          runbook: Check the causes in lock_leader_transitions_total. Lost terms point to pauses or to nodes, planned changes to priorities or tenures.
      - alert: LockNodeRestarted
        expr: increase(lock_node_quarantines_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} does not vote for a while ({{ $labels.cause }})'
          runbook: The node may have forgotten grants. Restart no other node until it votes again. Find out who restarted, emptied or restored it, and whether it lost its data.
      - alert: LockClockAhead
        expr: increase(lock_clock_ahead_total[10m]) > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.node }} refuses {{ $labels.instance }}, whose clock is too far ahead'
          runbook: Correct the clock of the instance or of the node. Until then the instance gets no locks from that node.
      - alert: LockAuditChainBroken
        expr: lock_audit_broken > 0
        labels:
          severity: warning
        annotations:
          summary: 'The audit log of {{ $labels.instance }} was changed after it was written'
          runbook: The endpoint "auditevents" with type=AUDIT_CHAIN_BROKEN shows where. Find out who can write to the log. If the machine has crashed, the last entry before that may only be incomplete. Move the log elsewhere to keep it. The alert ends within an hour.
      # Prometheus renames the tag "job" of the meter, as it has such a label itself
      - alert: LockJobPaused
        expr: max by (job, exported_job) (lock_job_paused_seconds) > 86400
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.exported_job }} of {{ $labels.job }} has been paused for more than a day'
          runbook: Resume it in the console, or with the endpoint "lockjobs", unless the pause is meant to last.
      # The library knows each job's schedule, so this rule needs no threshold for each job
      - alert: LockJobOverdue
        expr: max by (job, exported_job) (lock_job_overdue_seconds) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.exported_job }} of {{ $labels.job }} is overdue by {{ $value | humanizeDuration }}'
          runbook: The console or the endpoint "lockjobs" shows whether the job is running. If it is, take a thread dump on that instance. If it is not, check that an instance schedules it and has a free scheduler thread, that its lock is free or its role has a leader, and that the store answers.
      # The alert lasts until a run succeeds, however seldom the job is due
      - alert: LockJobFailing
        expr: max by (job, exported_job) (lock_job_failures) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.exported_job }} of {{ $labels.job }} is failing (failed runs in a row: {{ $value }})'
          runbook: The console or the endpoint "lockjobs" shows the error and the items that failed, and the log has the stack trace. Remove the cause, then run the job, which repeats the scheduled time that failed.
