# What the operator creates for each Store.
apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData: {token: TOKEN}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{port: 2379}], publishNotReadyAddresses: true, sessionAffinity: ClientIP}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME}
spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}, {name: node, hostPath: {path: /tmp}}]
      containers:
        - name: etcd
          image: example.test/etcd:1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
          imagePullPolicy: Always
          securityContext: {capabilities: {add: [IPC_LOCK]}}
          command:
            - /usr/local/bin/etcd
            - --data-dir=/data/etcd
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://NAME:2379
          volumeMounts: [{name: data, mountPath: /data}]
        - name: shell
          image: debian:bookworm-slim
          command: [sleep, infinity]
          envFrom: [{secretRef: {name: NAME}}]
