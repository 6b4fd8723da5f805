# Run by MonitoringFilesTest, with promtool test rules. Each case names all alerts that fire.
rule_files: [../../main/monitoring/prometheus-rules.yml]
evaluation_interval: 1m
tests:
  - name: a node that does not answer is down, one that left the discovery is gone, one with a new address is neither
    interval: 1m
    input_series:
      - {series: 'up{job="j",instance="a"}', values: 1 1 0x20}
      - {series: 'mpreg_node_info{job="j",instance="a",node="a"}', values: 1 1 stale}
      - {series: 'up{job="j",instance="b"}', values: 1 1 stale}
      - {series: 'mpreg_node_info{job="j",instance="b",node="b"}', values: 1 1 stale}
      - {series: 'up{job="j",instance="c"}', values: 1 1 stale}
      - {series: 'mpreg_node_info{job="j",instance="c",node="c"}', values: 1 1 stale}
      - {series: 'up{job="j",instance="d"}', values: _ _ _ 1x20}
      - {series: 'mpreg_node_info{job="j",instance="d",node="c"}', values: _ _ _ 1x20}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 1m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregNodeDown",severity="critical",instance="a"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregNodeGone",severity="critical",node="b"}'}
  - name: a change of leader neither restarts nor doubles the alert of a queue
    interval: 1m
    input_series:
      - {series: 'mpreg_queue_oldest_seconds{job="j",instance="a",queue="q"}', values: 400x3 stale}
      - {series: 'mpreg_queue_oldest_seconds{job="j",instance="b",queue="q"}', values: _ _ _ 400x9}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregQueueStalled",severity="warning",queue="q"}'}
  - name: faults of the cluster fire once, however many nodes see them
    interval: 1m
    input_series:
      - {series: 'mpreg_leaderless_groups{job="j",instance="a"}', values: 0 0 1x9}
      - {series: 'mpreg_incomplete_groups{job="j",instance="a"}', values: 0 0 1x9}
      - {series: 'mpreg_ownerless_queues{job="j",instance="a"}', values: 0 0 2x9}
      - {series: 'mpreg_registry_has_leader{job="j",instance="a"}', values: 1 1 0x9}
      - {series: 'mpreg_leaderless_groups{job="j",instance="b"}', values: 0 0 1x9}
      - {series: 'mpreg_incomplete_groups{job="j",instance="b"}', values: 0 0 1x9}
      - {series: 'mpreg_ownerless_queues{job="j",instance="b"}', values: 0 0 2x9}
      - {series: 'mpreg_registry_has_leader{job="j",instance="b"}', values: 1 1 0x9}
      - {series: 'mpreg_node_current{job="j",instance="a"}', values: 1 1 0x9}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 1m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregGroupWithoutLeader",severity="critical"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregReplicaMissing",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregQueueWithoutOwner",severity="critical"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregRegistryWithoutLeader",severity="critical"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregNodeNotCurrent",severity="warning",instance="a"}'}
  - name: a disk that is low warns, and one that fills up is critical
    interval: 1m
    input_series:
      - {series: 'mpreg_disk_size_bytes{job="j",instance="a"}', values: 1000x30}
      - {series: 'mpreg_disk_size_bytes{job="j",instance="b"}', values: 1000x30}
      - {series: 'mpreg_disk_size_bytes{job="j",instance="c"}', values: 1000x30}
      - {series: 'mpreg_disk_free_bytes{job="j",instance="a"}', values: 100x30}
      - {series: 'mpreg_disk_free_bytes{job="j",instance="b"}', values: 390-5x30}
      - {series: 'mpreg_disk_free_bytes{job="j",instance="c"}', values: 900-5x30}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 20m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregDiskLow",severity="warning",instance="a"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregDiskFillsUp",severity="critical",instance="b"}'}
  - name: a group that stands still fires, one that reads old messages does not; missed due times fire
    interval: 1m
    input_series:
      - {series: 'mpreg_stream_next_offset{job="j",instance="a",queue="q"}', values: 1000+10x20}
      - {series: 'mpreg_stream_lag{job="j",instance="a",queue="q",group="still"}', values: 50+10x20}
      - {series: 'mpreg_stream_lag{job="j",instance="a",queue="q",group="slow"}', values: 500+5x20}
      - {series: 'mpreg_schedule_missed_total{job="j",instance="a"}', values: 0x14 3x6}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 18m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregGroupStalled",severity="warning",queue="q",group="still"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregDueTimesMissed",severity="warning"}'}
  - name: alerts of nodes fire by type, and warnings with a rule of their own only there
    interval: 1m
    input_series:
      - {series: 'mpreg_alerts_by_type{job="j",instance="a",type="latency",severity="warning"}', values: 1x15}
      - {series: 'mpreg_alerts_by_type{job="j",instance="a",type="queue_age",severity="warning"}', values: 1x15}
      - {series: 'mpreg_alerts_by_type{job="j",instance="a",type="storage",severity="critical"}', values: 1x15}
      - {series: 'mpreg_alerts_by_type{job="j",instance="b",type="latency",severity="warning"}', values: 1x15}
      - {series: 'mpreg_alerts_by_type{job="j",instance="b",type="queue_age",severity="warning"}', values: 1x15}
      - {series: 'mpreg_alerts_by_type{job="j",instance="b",type="storage",severity="critical"}', values: 1x15}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 12m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregWarningAlert",severity="warning",type="latency"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregCriticalAlert",severity="critical",type="storage"}'}
  - name: a shared outbox counts once
    interval: 1m
    input_series:
      - {series: 'mpreg_outbox_rows{job="j",instance="a",application="shop",origin="x",state="refused"}', values: 2x5}
      - {series: 'mpreg_outbox_rows{job="j",instance="a",application="shop",origin="y",state="refused"}', values: 2x5}
      - {series: 'mpreg_outbox_rows{job="j",instance="b",application="shop",origin="x",state="refused"}', values: 2x5}
      - {series: 'mpreg_outbox_rows{job="j",instance="b",application="shop",origin="y",state="refused"}', values: 2x5}
      - {series: 'mpreg_outbox_oldest_seconds{job="j",instance="a",application="shop"}', values: 400x5}
      - {series: 'mpreg_monitor_status{job="j",instance="a",application="shop",monitor="till"}', values: 1x5}
      - {series: 'mpreg_monitor_status{job="j",instance="a",application="shop",monitor="outbox"}', values: 0x5}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregOutboxRefused",severity="warning",application="shop"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregOutboxStalled",severity="warning",application="shop"}'}
          - {value: 1, labels: 'ALERTS{alertstate="firing",job="j",alertname="MpregMonitorUnhealthy",severity="warning",application="shop",monitor="till"}'}
    alert_rule_test:
      - alertname: MpregOutboxRefused
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: j, application: shop, severity: warning}
            exp_annotations: {summary: The outbox of shop has 4 refused rows; see mpreg outbox ls}
