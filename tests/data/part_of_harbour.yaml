# One file of a larger application. It lacks its namespace, an account and the definitions of
# its custom objects. Its addresses stand in a Secret, and one pod is too large for a worker.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: gate, namespace: harbour}
spec:
  gatewayClassName: outside
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: office, namespace: harbour}
spec:
  parentRefs: [{name: gate}]
  rules:
    - matches: [{path: {value: /berths}}]
      filters:
        - type: RequestHeaderModifier
          requestHeaderModifier: {set: [{name: Authorization, value: hidden-token}]}
      backendRefs: [{name: office, port: 80}]
---
apiVersion: rabbitmq.example.org/v1
kind: RabbitmqCluster
metadata: {name: signals, namespace: harbour, annotations: {note: hidden-note}}
spec: {replicas: 3, password: hidden-password, secretName: addresses}
---
apiVersion: v1
kind: Secret
metadata: {name: addresses, namespace: harbour}
stringData:
  REGISTER_URL: postgres://clerk:hidden-login@register:4000/ships
  CRANE_HOST: crane
  CRANE_PORT: "80"
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: office, namespace: harbour}
spec:
  replicas: 2
  selector: {matchLabels: {app: office}}
  template:
    metadata: {labels: {app: office}}
    spec:
      serviceAccountName: clerk
      containers:
        - name: main
          image: example/office:1
          envFrom: [{secretRef: {name: addresses}}]
          env: [{name: SIGNALS_URL, value: "amqp://signals:5672"}]
---
apiVersion: v1
kind: Service
metadata: {name: office, namespace: harbour}
spec: {selector: {app: office}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: crane, namespace: harbour}
spec:
  selector: {matchLabels: {app: crane}}
  template:
    metadata: {labels: {app: crane}}
    spec:
      containers: [{name: main, image: "example/crane:1", resources: {requests: {cpu: 6}}}]
---
apiVersion: v1
kind: Service
metadata: {name: crane, namespace: harbour}
spec: {selector: {app: crane}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: register, namespace: harbour}
spec:
  selector: {matchLabels: {app: register}}
  template:
    metadata: {labels: {app: register}}
    spec:
      containers: [{name: main, image: "example/register:1"}]
---
apiVersion: v1
kind: Service
metadata: {name: register, namespace: harbour}
spec: {selector: {app: register}, ports: [{port: 4000}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: fill, namespace: harbour}
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: busybox
          command: ["true"]
          env:
            - name: REGISTER_URL
              valueFrom: {secretKeyRef: {name: addresses, key: REGISTER_URL}}
