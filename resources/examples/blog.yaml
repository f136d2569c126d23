# A blog whose database is a StatefulSet: each of its pods keeps its name and its own disk, wherever
# it starts again. The headless Service gives each of them a name in DNS.
apiVersion: apps/v1
kind: Deployment
metadata: {name: blog, labels: {app: blog}}
spec:
  replicas: 3
  selector: {matchLabels: {app: blog}}
  template:
    metadata:
      labels: {app: blog}
      annotations: {maqueta.dev/calls: "posts:5432"}
    spec:
      containers:
      - name: blog
        image: blog:1.0
        ports: [{containerPort: 80}]
        envFrom: [{secretRef: {name: posts}}]
        resources: {requests: {cpu: 200m, memory: 256Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: blog}
spec: {type: LoadBalancer, selector: {app: blog}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: posts, labels: {app: posts}}
spec:
  serviceName: posts
  replicas: 2
  selector: {matchLabels: {app: posts}}
  template:
    metadata: {labels: {app: posts}}
    spec:
      containers:
      - name: postgres
        image: postgres:17
        ports: [{containerPort: 5432}]
        envFrom: [{secretRef: {name: posts}}]
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
        resources: {requests: {cpu: 300m, memory: 512Mi}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: posts}
spec: {clusterIP: None, selector: {app: posts}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Secret
metadata: {name: posts}
stringData: {POSTGRES_PASSWORD: example}
