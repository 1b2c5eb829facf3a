apiVersion: v1
kind: Service
metadata: {name: etcd}
spec:
  selector: {app: etcd}
  publishNotReadyAddresses: {{ .Values.publishNotReadyAddresses }}
  ports: [{port: 2379}]
---
apiVersion: v1
kind: Service
metadata: {name: peers}
spec:
  clusterIP: None
  selector: {app: etcd}
  publishNotReadyAddresses: true
  ports: [{port: 2380}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: peers
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: etcd}}}
      containers:
        - name: etcd
          image: {{ .Values.image }}
          imagePullPolicy: Always
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          command:
            - /usr/local/bin/etcd
            - --name=$(POD)
            - --data-dir=/data/etcd
            - --listen-client-urls=http://0.0.0.0:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --advertise-client-urls=http://$(POD).peers:2379
            - --initial-advertise-peer-urls=http://$(POD).peers:2380
            - --initial-cluster={{ range until (int .Values.replicas) }}{{ if . }},{{ end }}etcd-{{ . }}=http://etcd-{{ . }}.peers:2380{{ end }}
          readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 2, timeoutSeconds: 2}
          volumeMounts: [{name: data, mountPath: /data}]
        # pod_kill leaves a sidecar running.
        - name: sidecar
          image: {{ .Values.image }}
          command: [/usr/local/bin/etcd, gateway, start]
