# Alerting rules for /mpreg/metrics. They expect one scrape job for each cluster.
# A node's own queues, below mpreg., keep results and messages for absent peers on purpose.
# A stream's groups may read old messages, so their progress counts and not the age of a message.
# An OpenTelemetry collector appends _total to the names of buckets.
# MpregNodeGone lasts for an hour; silence it when you remove a node on purpose.
# MpregWarningAlert covers the types of alerts that have no warning rule of their own.
groups:
  - name: mpreg
    rules:
      - alert: MpregNodeDown
        expr: up == 0 and on (job, instance) last_over_time(mpreg_node_info[1d])
        for: 1m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: MpregNodeGone
        expr: max by (job, node) (last_over_time(mpreg_node_info[1h])) unless on (job, node) (mpreg_node_info or (last_over_time(mpreg_node_info[1h]) and on (job, instance) up))
        for: 5m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "Node {{ $labels.node }} has left the service discovery"}
      - alert: MpregClusterSplit
        expr: mpreg_cluster_members{state="alive"} < on (job) group_left count by (job) (mpreg_node_info)
        for: 2m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not see all running nodes"}
      - alert: MpregReplicaMissing
        expr: max by (job) (mpreg_incomplete_groups) > 0
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} replica groups lack a current replica; /mpreg/api/v1/alerts names nodes and queues"}
      - alert: MpregQueueWithoutOwner
        expr: max by (job) (mpreg_ownerless_queues) > 0
        for: 1m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "No node serves {{ $value }} queues; /mpreg/api/v1/alerts names them"}
      - alert: MpregCriticalAlert
        expr: sum by (job, type) (mpreg_alerts_by_type{severity="critical"}) > 0
        for: 1m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "Nodes have critical alerts of type {{ $labels.type }}; see /mpreg/api/v1/alerts"}
      - alert: MpregGroupWithoutLeader
        expr: max by (job) (mpreg_leaderless_groups) > 0
        for: 1m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $value }} replica groups have no leader; see /mpreg/api/v1/replicas"}
      - alert: MpregRegistryWithoutLeader
        expr: max by (job) (mpreg_registry_has_leader) == 0
        for: 1m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "The registry has no leader; see /mpreg/api/v1/cluster/registry"}
      - alert: MpregNodeNotCurrent
        expr: mpreg_node_current == 0
        for: 2m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} may miss definitions, and refuses guaranteed messages"}
      - alert: MpregDiskLow
        expr: mpreg_disk_free_bytes / mpreg_disk_size_bytes < 0.15
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"}
      - alert: MpregDiskFillsUp
        expr: predict_linear(mpreg_disk_free_bytes[1h], 4 * 3600) < 0 and mpreg_disk_free_bytes / mpreg_disk_size_bytes < 0.4
        for: 15m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "The disk of {{ $labels.instance }} will be full within four hours"}
      - alert: MpregOutboxStalled
        expr: max by (job, application) (mpreg_outbox_oldest_seconds) > 300
        for: 1m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "A row in the outbox of {{ $labels.application }} has waited {{ $value | humanizeDuration }}"}
      - alert: MpregOutboxRefused
        expr: sum by (job, application) (max by (job, application, origin) (mpreg_outbox_rows{state="refused"})) > 0
        for: 1m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "The outbox of {{ $labels.application }} has {{ $value }} refused rows; see mpreg outbox ls"}
      - alert: MpregMonitorUnhealthy
        expr: max by (job, application, monitor) (mpreg_monitor_status) > 0
        for: 2m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Monitor {{ $labels.monitor }} of {{ $labels.application }} is not healthy; see /mpreg/api/v1/monitors"}
      - alert: MpregWarningAlert
        expr: sum by (job, type) (mpreg_alerts_by_type{severity="warning",type!~"queue_age|dead_letters|missed_messages|damaged_files|replica_missing|not_current|memory|storage|undecided_transactions|branch_age|hold_age|schedule_failing|workflow_stuck|outbox_.*|application"}) > 0
        for: 10m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Nodes have warnings of type {{ $labels.type }}; see /mpreg/api/v1/alerts"}
      - alert: MpregQueueStalled
        expr: max by (job, queue) ((mpreg_queue_standstill_seconds or mpreg_queue_oldest_seconds{queue!~"mpreg[.].*"}) unless on (job, instance, queue) mpreg_stream_next_offset) > 300
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Queue {{ $labels.queue }} has a message that has waited {{ $value | humanizeDuration }}"}
      - alert: MpregQueueWithoutConsumers
        expr: max by (job, queue) (mpreg_queue_messages{state="ready",queue!~"mpreg[.].*"} > 0 and on (job, instance, queue) mpreg_queue_consumers == 0)
        for: 10m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Queue {{ $labels.queue }} has messages and no consumer"}
      - alert: MpregDeadLetters
        expr: sum by (job, queue) (increase(mpreg_queue_dead_total[10m])) > 0
        for: 0m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Queue {{ $labels.queue }} has new dead letters"}
      - alert: MpregGroupStalled
        expr: max by (job, queue, group) (mpreg_stream_lag > 0 and changes((mpreg_stream_next_offset - on (job, instance, queue) group_right mpreg_stream_lag)[5m:1m]) == 0)
        for: 10m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Group '{{ $labels.group }}' of stream {{ $labels.queue }} stands still with a lag of {{ $value }}"}
      - alert: MpregGroupMissesMessages
        expr: sum by (job, queue, group) (increase(mpreg_stream_missed_total[10m])) > 0
        for: 0m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Group '{{ $labels.group }}' of stream {{ $labels.queue }} has missed messages; the retention has overtaken it, or a file is damaged"}
      - alert: MpregStreamDamaged
        expr: max by (job, queue) (mpreg_stream_damaged_files) > 0
        for: 0m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Stream {{ $labels.queue }} has damaged files; /mpreg/api/v1/alerts names them"}
      - alert: MpregSlowSubscribers
        expr: rate(mpreg_topic_dropped_total{pattern="",reason!~"coalesced|expired"}[5m]) > 0
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} drops messages; see /mpreg/api/v1/drops"}
      - alert: MpregCallsFail
        expr: sum by (job, function) (rate(mpreg_rpc_calls_total{outcome="failed"}[5m])) / sum by (job, function) (rate(mpreg_rpc_calls_total[5m])) > 0.05
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "More than 5% of the calls of {{ $labels.function }} fail"}
      - alert: MpregWorkflowsStuck
        expr: sum by (job) (mpreg_rpc_workflows_stuck) > 0
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} workflows wait for an operator; see /mpreg/api/v1/workflows?stuck=true"}
      - alert: MpregSchedulesFail
        expr: max by (job) (mpreg_schedules_failing) > 0
        for: 2m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} schedules cannot send; see /mpreg/api/v1/schedules?failing=true"}
      - alert: MpregDueTimesMissed
        expr: sum by (job) (increase(mpreg_schedule_missed_total[10m])) > 0
        for: 0m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Schedules have dropped due times after an outage; the log names them"}
      - alert: MpregLeasesExpire
        expr: sum by (job) (increase(mpreg_locks_expired_total[10m])) > 0
        for: 15m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "Leases keep ending by their time; their holders die, pause, or do not release them"}
      - alert: MpregLockRequestsFail
        expr: sum by (job) (rate(mpreg_lock_requests_total{outcome="failed"}[5m])) / sum by (job) (rate(mpreg_lock_requests_total[5m])) > 0.05
        for: 10m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "More than 5% of the requests for locks fail; see /mpreg/api/v1/cluster/registry"}
      - alert: MpregCounterAdditionsFail
        expr: sum by (job) (rate(mpreg_counter_additions_total{outcome="failed"}[5m])) / sum by (job) (rate(mpreg_counter_additions_total[5m])) > 0.05
        for: 10m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "More than 5% of the additions to counters fail; see /mpreg/api/v1/cluster/registry"}
      - alert: MpregSlowDisk
        expr: histogram_quantile(0.99, rate({__name__=~"mpreg_journal_force_seconds_bucket(_total)?"}[5m])) > 0.1
        for: 10m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "The disk of {{ $labels.instance }} is slow"}
      - alert: MpregMemoryShort
        expr: sum by (job, instance) (mpreg_memory_bytes) / on (job, instance) mpreg_memory_limit_bytes > 0.92
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has nearly used up mpreg.node.memory"}
      - alert: MpregLinkDown
        expr: max by (job, remote_cluster) (mpreg_link_up) == 0
        for: 1m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations: {summary: "The link to cluster {{ $labels.remote_cluster }} is down"}
      - alert: MpregUndecidedTransactions
        expr: mpreg_transactions_undecided > 0
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has transactions that wait for an operator"}
      - alert: MpregBranchWaits
        expr: mpreg_transactions_oldest_branch_seconds > 300
        for: 1m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has a branch that waits for its transaction manager"}
      - alert: MpregMessageHeld
        expr: max by (job, queue) (mpreg_queue_oldest_hold_seconds) > 300
        for: 1m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations: {summary: "A transaction holds a message of queue {{ $labels.queue }}"}
