# Prometheus rules. They expect a job for each cluster, whose name begins with "attune".
groups:
  - name: attune
    rules:
      - alert: AttuneNodeDown
        expr: up{job=~"attune.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer, or refuses the token."
          description: "Run attune cluster doctor."
      - alert: AttuneNoLeader
        expr: attune_log_has_leader == 0 and attune_ready == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader: it cannot change anything."
          description: "Start the missing nodes, or mend the network between them."
      - alert: AttuneProblem
        # The leader's view counts, because a node that is cut off blames the others.
        expr: max by (job, code) (attune_problems and on (job, instance) attune_log_leader == 1) > 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has the problem {{ $labels.code }}."
          description: "The console's overview and attune cluster doctor say what is affected and what to do."
      - alert: AttuneReplicaStale
        expr: attune_replica_data_age_seconds > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The read replica {{ $labels.instance }} serves data that is {{ $value | humanizeDuration }} old."
          description: "Repair its connection to the voters."
      - alert: AttuneNotReady
        expr: attune_ready == 0 and attune_log_has_leader == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not serve."
          description: "Its /readyz says why."
      - alert: AttuneManyElections
        expr: max by (job) (changes(attune_log_term[15m])) > 4
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The leader of {{ $labels.job }} changes again and again."
          description: "Look at sync times and the network, or raise --election-timeout-ms."
      - alert: AttuneMemberBehind
        expr: (max by (job) (min_over_time(attune_log_committed_index[1m])) - on (job) group_right attune_log_applied_index) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks changes that are a minute old."
          description: "Look at its disk and its network."
      - alert: AttuneSlowDisk
        expr: histogram_quantile(0.99, rate(attune_log_sync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Syncs on {{ $labels.instance }} take {{ $value | humanizeDuration }}."
          description: "Give the node a faster disk, or one of its own."
      - alert: AttuneDiskLow
        expr: attune_disk_free_bytes / attune_disk_bytes < 0.1 or attune_disk_full == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is almost full."
          description: "Give it more space. attune cluster doctor names the commands that free some."
      - alert: AttuneHeapFull
        expr: >-
          min_over_time(attune_heap_used_bytes[30m]) / attune_heap_max_bytes > 0.8
          or attune_heap_index_bytes / attune_heap_index_max_bytes > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} stays almost full."
          description: "Raise ATTUNE_HEAP."
      - alert: AttuneMemoryShareFull
        expr: rate(attune_memory_refused_total{share!="files"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses or drops work because its memory for {{ $labels.share }} is full."
          description: "Find the client that sends or reads so much, or raise ATTUNE_HEAP."
      - alert: AttuneHeavyRequestsWaiting
        expr: min_over_time(attune_bulk_requests_waiting[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Heavy requests, such as searches and large releases, keep waiting on {{ $labels.instance }}."
          description: "Find the client that sends so many, or raise ATTUNE_HEAP so that more run at once."
      - alert: AttuneRequestsQueued
        expr: min_over_time(attune_requests_queued[2m]) > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "All workers of {{ $labels.instance }} stay busy, so its requests wait."
          description: "Look at the sync times and the CPU, and find the client that sends so many requests."
      - alert: AttuneWritesWaiting
        expr: min_over_time(attune_writes_waiting[2m]) > 100
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "Many writes on {{ $labels.instance }} keep waiting for instances, and further ones may be refused."
          description: "Find the slow instances with attune instances, or slow down the script that writes."
      - alert: AttuneFilesEvicted
        expr: rate(attune_memory_refused_total{share="files"}[5m]) > 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps parsing files again because they do not fit in its memory."
          description: "Raise ATTUNE_HEAP."
      - alert: AttuneFileDescriptorsLow
        expr: attune_connections / attune_connections_max > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has few file descriptors left for client connections."
          description: "Raise the limit of open files (ulimit -n, or LimitNOFILE) and restart the node."
      - alert: AttuneWritesRefused
        expr: rate(attune_writes_refused_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gets more writes than it can take."
          description: "Find who writes so much, and look at sync times."
      - alert: AttuneRequestsFail
        expr: sum by (job, instance) (rate(attune_request_failures_total[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Requests to {{ $labels.instance }} fail."
          description: "Look at its log."
      - alert: AttuneWatchersBehind
        expr: attune_watchers_behind > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Programs connected to {{ $labels.instance }} do not take their changes."
          description: "attune instances shows who is behind."
      - alert: AttuneCertificateExpires
        expr: attune_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires within two weeks."
          description: "Replace its files; the node takes them up by itself."
      - alert: AttuneTokenExpires
        expr: min by (job) (attune_token_expiry_timestamp_seconds) - time() < 7 * 86400
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A token expires within a week."
          description: "attune cluster doctor names it."
      - alert: AttuneBackupOld
        expr: time() - attune_backup_timestamp_seconds > 2 * (attune_backup_interval_seconds > 0)
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has missed its backups."
          description: "attune cluster doctor says why."
      - alert: AttuneRolloutRolledBack
        expr: sum by (job) (increase(attune_rollout_moves_total{phase="rolled_back"}[10m])) > 0
        for: 0s
        labels: {severity: info}
        annotations:
          summary: "A rollout was stopped or undone."
          description: "attune rollout list shows which."
      - alert: AttuneTuningReverted
        expr: sum by (job, environment, application, policy) (increase(attune_tuning_policy_reverts_total[10m])) > 0
        for: 0s
        labels: {severity: info}
        annotations:
          summary: "A change of policy {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} was undone."
          description: "attune tune explain {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} says why."
      - alert: AttuneTuningTripped
        expr: max by (job, environment, application, policy) (attune_tuning_policy_tripped) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Policy {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} has stopped changing its key."
          description: "attune tune explain {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} says why. Continue with attune tune resume."
      - alert: AttuneTuningGoalLost
        expr: max by (job, environment, application, policy) (attune_tuning_policy_goal_lost) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Policy {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} cannot hold its goal."
          description: "Widen its bounds, add instances, or look for another bottleneck."
      - alert: AttuneTuningNoData
        expr: max by (job, environment, application, policy) (attune_tuning_policy_no_data_seconds) > 600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Policy {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} has had no data for 10 minutes."
          description: "attune tune explain {{ $labels.environment }}/{{ $labels.application }}/{{ $labels.policy }} names the missing metric."
