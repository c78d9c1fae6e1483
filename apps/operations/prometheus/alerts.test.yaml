# Every alert fires while something is wrong (minute 40), and clears (minute 200): promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 5m
tests:
  - name: CopseMemberDown
    interval: 1m
    input_series:
      - series: 'up{job="copse",instance="a:1"}'
        values: "0x45 1x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseMemberDown",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseMemberDown",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseMemberReplaced
    interval: 1m
    input_series:
      - series: 'copse_member_replacements_total{job="copse",instance="a:1",peer="2"}'
        values: "0x20 1x225"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseMemberReplaced",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseMemberReplaced",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseServerVanished
    interval: 1m
    input_series:
      - series: 'copse_vanished_servers{job="copse",instance="a:1"}'
        values: "0x29 1x15 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseServerVanished",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseServerVanished",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseHubDown
    interval: 1m
    # The only member stops (minute 40) and returns (80). Then it leaves the discovery (120). At last
    # one of two members answers (200).
    input_series:
      - series: 'up{job="copse",instance="a:1"}'
        values: "0x45 1x50 stale _x50 1x100"
      - series: 'up{job="copse",instance="b:1"}'
        values: "_x150 0x100"
      - series: 'up{job="other",instance="c:1"}'
        values: "1x245"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 80m
        exp_samples: []
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 120m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseHubDown under another job name
    interval: 1m
    # The hub answers (minute 40), and stops (80). Then a job named copse fails beside it (140),
    # and loses its target (190).
    input_series:
      - series: 'copse_has_quorum{job="hubs",instance="a:1"}'
        values: "1x45 stale _x50 1x100"
      - series: 'up{job="copse",instance="b:1"}'
        values: "_x120 0x50 stale"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseHubDown"})'
        eval_time: 40m
        exp_samples: []
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 80m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseHubDown"})'
        eval_time: 110m
        exp_samples: []
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 140m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseHubDown",alertstate="firing",severity="critical"})'
        eval_time: 190m
        exp_samples: [{ value: 1 }]
  - name: CopseNoQuorum
    interval: 1m
    input_series:
      - series: 'copse_has_quorum{job="copse",instance="a:1"}'
        values: "0x45 1x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseNoQuorum",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseNoQuorum",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopsePeerDown
    interval: 1m
    input_series:
      - series: 'copse_peer_up{job="copse",instance="a:1",peer="2"}'
        values: "0x45 1x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopsePeerDown",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopsePeerDown",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseLeaderChanges
    interval: 1m
    input_series:
      - series: 'copse_leader_changes_total{job="copse",instance="a:1"}'
        values: "0+1x45 45x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseLeaderChanges",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseLeaderChanges",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseFewMembers
    interval: 1m
    input_series:
      - series: 'up{job="copse",instance="a:1"}'
        values: "0x45 1x200"
      - series: 'up{job="copse",instance="b:1"}'
        values: "1x245"
      - series: 'up{job="copse",instance="c:1"}'
        values: "1x245"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseFewMembers",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseFewMembers",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseSlowDisk
    interval: 1m
    input_series:
      - series: 'copse_sync_seconds_bucket{job="copse",instance="a:1",le="0.5"}'
        values: "0x45 0+60x200"
      - series: 'copse_sync_seconds_bucket{job="copse",instance="a:1",le="1"}'
        values: "0+60x45 2700+60x200"
      - series: 'copse_sync_seconds_bucket{job="copse",instance="a:1",le="+Inf"}'
        values: "0+60x45 2700+60x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseSlowDisk",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseSlowDisk",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseDiskHangs
    interval: 1m
    input_series:
      - series: 'copse_disk_stalled_seconds{job="copse",instance="a:1"}'
        values: "60x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseDiskHangs",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseDiskHangs",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseLoginsWait
    interval: 1m
    input_series:
      - series: 'copse_derivations_waiting{job="copse",instance="a:1"}'
        values: "400x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseLoginsWait",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseLoginsWait",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseSlowRequests
    interval: 1m
    input_series:
      - series: 'copse_request_seconds_bucket{job="copse",instance="a:1",op="set",le="1"}'
        values: "0x45 0+60x200"
      - series: 'copse_request_seconds_bucket{job="copse",instance="a:1",op="set",le="5"}'
        values: "0+60x45 2700+60x200"
      - series: 'copse_request_seconds_bucket{job="copse",instance="a:1",op="set",le="+Inf"}'
        values: "0+60x45 2700+60x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseSlowRequests",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseSlowRequests",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseWritesStall
    interval: 1m
    input_series:
      - series: 'copse_pending_oldest_seconds{job="copse",instance="a:1"}'
        values: "9x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseWritesStall",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseWritesStall",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopsePeerBehind
    interval: 1m
    input_series:
      - series: 'copse_peer_lag_txns{job="copse",instance="a:1",peer="3"}'
        values: "5000x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopsePeerBehind",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopsePeerBehind",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseLostProposals
    interval: 1m
    input_series:
      - series: 'copse_proposals_repeated_total{job="copse",instance="a:1"}'
        values: "0+50x45 2250x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseLostProposals",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseLostProposals",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseDiskNearlyFull
    interval: 1m
    input_series:
      - series: 'copse_disk_pressed{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseDiskNearlyFull",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseDiskNearlyFull",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseDiskFillsUp
    interval: 1m
    input_series:
      - series: 'copse_disk_free_bytes{job="copse",instance="a:1"}'
        values: "1e9-2e7x45 1e9x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseDiskFillsUp",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseDiskFillsUp",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseHeapNearlyFull
    interval: 1m
    input_series:
      - series: 'copse_heap_pressed{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseHeapNearlyFull",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseHeapNearlyFull",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseQuotaNearlyUsed
    interval: 1m
    input_series:
      - series: 'copse_quotas_over_soft_bound{job="copse",instance="a:1"}'
        values: "2x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseQuotaNearlyUsed",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseQuotaNearlyUsed",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseBudgetNearlyUsed
    interval: 1m
    input_series:
      - series: 'copse_budget_used_ratio{job="copse",instance="a:1",budget="quota.count"}'
        values: "0.8x45 0.79x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseBudgetNearlyUsed",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseBudgetNearlyUsed",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseLockWaitIsLong
    interval: 1m
    input_series:
      - series: 'copse_lock_wait_max_seconds{job="copse",instance="a:1"}'
        values: "900x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseLockWaitIsLong",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseLockWaitIsLong",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseCronJobFails
    interval: 1m
    input_series:
      - series: 'copse_cron_failing{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseCronJobFails",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseCronJobFails",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseJobsWaiting
    interval: 1m
    input_series:
      - series: 'copse_job_wait_seconds_max{job="copse",instance="a:1"}'
        values: "0+60x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseJobsWaiting",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseJobsWaiting",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseJobsWaiting names the queue and the group
    interval: 1m
    input_series:
      - series: 'copse_job_wait_seconds_max{job="copse",instance="a:1"}'
        values: "1080x5"
      - series: 'copse_late_jobs_wait_seconds{job="copse",instance="a:1",queue="/jobs/mail",group="tenant 7"}'
        values: "1080x5"
    alert_rule_test:
      - alertname: CopseJobsWaiting
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: copse, queue: /jobs/mail, group: tenant 7 }
            exp_annotations:
              summary: Jobs wait for a worker or for their group
              description: >-
                A job of /jobs/mail in the group "tenant 7" has waited for 18m 0s. An earlier job holds up its group, or
                the workers are gone, stuck or too few. copse status shows the next step.
  - name: CopseKeysFail
    interval: 1m
    input_series:
      - series: 'copse_failing_keys{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseKeysFail",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseKeysFail",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseCronRunOverdue
    interval: 1m
    input_series:
      - series: 'copse_cron_overdue{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseCronRunOverdue",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseCronRunOverdue",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseTokenExpires
    interval: 1m
    input_series:
      - series: 'copse_expiring_tokens{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseTokenExpires",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseTokenExpires",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseServiceDown
    interval: 1m
    input_series:
      - series: 'copse_services_down{job="copse",instance="a:1"}'
        values: "3x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseServiceDown",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseServiceDown",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseJobsFailed
    interval: 1m
    input_series:
      - series: 'copse_failed_jobs{job="copse",instance="a:1"}'
        values: "3x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseJobsFailed",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseJobsFailed",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseKeysWithoutOwner
    interval: 1m
    input_series:
      - series: 'copse_unowned_keys{job="copse",instance="a:1"}'
        values: "2x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseKeysWithoutOwner",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseKeysWithoutOwner",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseValueRejected
    interval: 1m
    input_series:
      - series: 'copse_rejected_values{job="copse",instance="a:1"}'
        values: "0x20 3x25 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseValueRejected",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseValueRejected",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseMembersDiffer
    interval: 1m
    input_series:
      - series: 'copse_hash_mismatches_total{job="copse",instance="a:1"}'
        values: "0x20 1x225"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseMembersDiffer",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseMembersDiffer",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseUnreadableProposals
    interval: 1m
    input_series:
      - series: 'copse_proposals_unreadable_total{job="copse",instance="a:1"}'
        values: "0+1x45 45x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseUnreadableProposals",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseUnreadableProposals",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseClockOff
    interval: 1m
    input_series:
      - series: 'copse_wall_offset_seconds{job="copse",instance="a:1"}'
        values: "-90x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseClockOff",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseClockOff",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseCertificateEnds
    interval: 1m
    input_series:
      - series: 'copse_certificate_expires_seconds{job="copse",instance="a:1",use="clients"}'
        values: "1000000x45 9000000x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseCertificateEnds",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseCertificateEnds",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseAuditLost
    interval: 1m
    input_series:
      - series: 'copse_audit_dropped_total{job="copse",instance="a:1"}'
        values: "0+1x45 45x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseAuditLost",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseAuditLost",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseSnapshotFailed
    interval: 1m
    input_series:
      - series: 'copse_scheduled_snapshots_failed_total{job="copse",instance="a:1"}'
        values: "0x20 1x225"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseSnapshotFailed",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseSnapshotFailed",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseRootOpen
    interval: 1m
    input_series:
      - series: 'copse_root_open{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseRootOpen",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseRootOpen",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseSessionsExpire
    interval: 1m
    input_series:
      - series: 'copse_sessions_expired_total{job="copse",instance="a:1"}'
        values: "0+20x45 900x200"
      - series: 'copse_sessions{job="copse",instance="a:1"}'
        values: "100x245"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseSessionsExpire",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseSessionsExpire",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseOverBudget
    interval: 1m
    input_series:
      - series: 'copse_over_budget_total{job="copse",instance="a:1",budget="connections"}'
        values: "0+50x45 2250x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseOverBudget",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseOverBudget",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseConnectionsRefused
    interval: 1m
    input_series:
      - series: 'copse_upgrades_refused_total{job="copse",instance="a:1",reason="origin"}'
        values: "0+50x45 2250x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseConnectionsRefused",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseConnectionsRefused",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
  - name: CopseMemberSlow
    interval: 1m
    input_series:
      - series: 'copse_member_slow{job="copse",instance="a:1"}'
        values: "1x45 0x200"
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CopseMemberSlow",alertstate="firing"})'
        eval_time: 40m
        exp_samples: [{ value: 1 }]
      - expr: 'count(ALERTS{alertname="CopseMemberSlow",alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
