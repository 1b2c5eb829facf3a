# A pod with a shell in Ireland, which prints a Secret to its log.
apiVersion: v1
kind: Secret
metadata: {name: toolbox}
stringData: {word: plum-and-quince}
---
apiVersion: batch/v1
kind: Job
metadata: {name: prepare, annotations: {helm.sh/hook: pre-install}}
spec:
  template:
    spec:
      restartPolicy: Never
      nodeSelector: {topology.kubernetes.io/region: eu-west-1}
      volumes: [{name: node, hostPath: {path: /var/toolbox}}]
      containers:
        - name: prepare
          image: debian:bookworm-slim
          command: [touch, /node/prepared]
          volumeMounts: [{name: node, mountPath: /node}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: toolbox}
spec:
  selector: {matchLabels: {app: toolbox}}
  template:
    metadata: {labels: {app: toolbox}}
    spec:
      nodeSelector: {topology.kubernetes.io/region: eu-west-1}
      terminationGracePeriodSeconds: 1
      volumes: [{name: node, hostPath: {path: /var/toolbox}}]
      containers:
        - name: toolbox
          image: debian:bookworm-slim
          env: [{name: WORD, valueFrom: {secretKeyRef: {name: toolbox, key: word}}}]
          command: [sh, -c, 'echo "the word is $WORD"; exec sleep infinity']
          volumeMounts: [{name: node, mountPath: /node}]
