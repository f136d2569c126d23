apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: stock-for-front}
spec:
  podSelector: {matchLabels: {app: stock}}
  ingress:
  - from: [{podSelector: {matchLabels: {app: front}}}]
    ports: [{port: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: stock-calls-nobody}
spec:
  podSelector: {matchLabels: {app: stock}}
  policyTypes: [Egress]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: few}
spec:
  hard: {pods: "5"}
---
apiVersion: v1
kind: LimitRange
metadata: {name: usual}
spec:
  limits: [{type: Container, default: {memory: 128Mi}}]
