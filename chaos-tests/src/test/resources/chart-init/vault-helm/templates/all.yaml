{{- $n := .Release.Name }}
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $n }}-config}
data:
  server.hcl: |
    listener "tcp" {
      address = "[::]:8200"
      tls_disable = 1
    }
    storage "raft" {
      path = "/tmp"
      retry_join { leader_api_addr = "http://vault-0.vault-internal:8200" }
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $n }}}
spec:
  replicas: {{ .Values.replicas | default 3 }}
  serviceName: {{ $n }}-internal
  selector: {matchLabels: {app: {{ $n }}}}
  template:
    metadata: {labels: {app: {{ $n }}}}
    spec:
      volumes: [{name: config, configMap: {name: {{ $n }}-config}}]
      containers:
        - name: main
          image: hashicorp/vault:2.0.1
          args: [server, -config=/vault/config]
          volumeMounts: [{name: config, mountPath: /vault/config}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $n }}}
spec:
  selector: {app: {{ $n }}}
  ports: [{name: http, port: 8200}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $n }}-internal}
spec:
  clusterIP: None
  selector: {app: {{ $n }}}
  ports: [{name: http, port: 8200}]
