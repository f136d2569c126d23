# A small shop: what runs on the cluster when the window opens for the first time. A visitor of web is
# answered with the help of api and cart, which both ask db (maqueta.dev/calls).
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {maqueta.dev/calls: "api, cart"}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports: [{containerPort: 80}]
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        resources: {requests: {cpu: 500m, memory: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, labels: {app: api}}
spec:
  replicas: 4
  selector: {matchLabels: {app: api}}
  template:
    metadata:
      labels: {app: api}
      annotations: {maqueta.dev/calls: "db:5432"}
    spec:
      containers:
      - name: api
        image: shop-api:2.1
        ports: [{containerPort: 8080}]
        resources: {requests: {cpu: 600m, memory: 2Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart, labels: {app: cart}}
spec:
  replicas: 4
  selector: {matchLabels: {app: cart}}
  template:
    metadata:
      labels: {app: cart}
      annotations: {maqueta.dev/calls: "db:5432"}
    spec:
      containers:
      - name: cart
        image: shop-cart:1.4
        ports: [{containerPort: 8080}]
        resources: {requests: {cpu: 400m, memory: 2Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db, labels: {app: db}}
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: postgres:16
        ports: [{containerPort: 5432}]
        env: [{name: POSTGRES_PASSWORD, value: example}]
        resources: {requests: {cpu: 750m, memory: 3Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mail, labels: {app: mail}}
spec:
  replicas: 2
  selector: {matchLabels: {app: mail}}
  template:
    metadata: {labels: {app: mail}}
    spec:
      containers:
      - name: mail
        image: shop-mail:1.0
        ports: [{containerPort: 25}]
        resources: {requests: {cpu: 300m, memory: 1Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: cart}
spec: {selector: {app: cart}, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: mail}
spec: {selector: {app: mail}, ports: [{port: 25}]}
