apiVersion: batch/v1
kind: Job
metadata: {name: count}
spec:
  completions: 5
  parallelism: 2
  completionMode: Indexed
  template:
    metadata: {labels: {app: count}}
    spec:
      restartPolicy: Never
      containers:
      - name: count
        image: count:1
        resources: {requests: {cpu: 100m, memory: 64Mi}}
---
# This zone is 5 h 45 min ahead of UTC, so it decides in which minutes the Jobs start.
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "*/2 * * * *"
  timeZone: Asia/Kathmandu
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: report}}
        spec:
          restartPolicy: Never
          containers:
          - name: report
            image: report:1
            resources: {requests: {cpu: 100m, memory: 64Mi}}
