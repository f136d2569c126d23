# Its probes pass only with the files that an init container and a hook have made.
apiVersion: apps/v1
kind: Deployment
metadata: {name: menu}
spec:
  selector: {matchLabels: {app: menu}}
  template:
    metadata: {labels: {app: menu}}
    spec:
      initContainers:
        - name: print
          image: busybox:1.36
          command: [sh, -c, "echo rye > /sheets/today"]
          volumeMounts: [{name: sheets, mountPath: /sheets}]
      containers:
        - name: board
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /today, port: 80}}
          livenessProbe: {httpGet: {path: /today, port: 80}}
          volumeMounts: [{name: sheets, mountPath: /usr/share/nginx/html}]
      volumes: [{name: sheets, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: oven}
spec:
  selector: {matchLabels: {app: oven}}
  template:
    metadata: {labels: {app: oven}}
    spec:
      containers:
        - name: heat
          image: busybox:1.36
          command: [sleep, infinity]
          lifecycle: {postStart: {exec: {command: [touch, /tmp/warm]}}}
          livenessProbe: {exec: {command: [cat, /tmp/warm]}}
        - name: timer
          image: busybox:1.36
          command: [sh, -c, "sleep 20; touch /tmp/set; sleep infinity"]
          readinessProbe: {exec: {command: [cat, /tmp/set]}}
---
apiVersion: v1
kind: Secret
metadata: {name: recipe}
stringData: {leaven: three days}
