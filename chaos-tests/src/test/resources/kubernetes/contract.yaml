# One built-in node on each of two workers, each a cluster of its own.
apiVersion: v1
kind: Service
metadata: {name: node}
spec: {selector: {app: node}, ports: [{port: 8080}], internalTrafficPolicy: Local}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: node}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: node}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: node}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: node}}}
      containers:
        - name: node
          image: node
          args: ["0", --peers, "0=127.0.0.1:7000", --listen, "0.0.0.0:7000", --rest, "0.0.0.0:8080", --data-dir, /data]
          volumeMounts: [{name: data, mountPath: /data}]
