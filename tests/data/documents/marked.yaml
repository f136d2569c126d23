# quagga in a comment
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, labels: {a: quagga}, annotations: {a: quagga}}
data: {a: quagga}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {a: "pg://u:quagga@db:80"}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {a: b}, ports: [{port: 80}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: desk, labels: {a: b}}
spec:
  containers:
    - name: main
      image: example/desk:1
      command: [run, --key=quagga]
      args: ["http://u:quagga@db/quagga?quagga"]
      env: [{name: DB_URL, value: "pg://u:quagga@db:80/quagga"}, {name: PIN, value: quagga}]
      envFrom: [{secretRef: {name: keys}}, {configMapRef: {name: settings}}]
      readinessProbe: {httpGet: {port: 80, httpHeaders: [{name: Key, value: quagga}]}}
