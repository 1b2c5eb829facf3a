# Both containers mount the Sentinel's configuration, and read their password from a Secret that the user creates.
{kind: ConfigMap, metadata: {name: config}, data: {sentinel.conf: "port 26379\nrequirepass %s"}}
---
{kind: Service, metadata: {name: kv}, spec: {selector: {app: kv}, ports: [{port: 26379}, {port: 6379}]}}
---
kind: Service
metadata: {name: kv-leader}
spec: {selector: {app: kv, leads: "true"}, ports: [{port: 80, targetPort: data}]}
---
kind: StatefulSet
metadata: {name: kv}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: kv}}
    spec:
      volumes: [{name: config, configMap: {name: config}}, {name: login, secret: {secretName: login}}]
      containers:
        - name: server
          image: valkey:9
          ports: [{name: data, containerPort: 6379}]
          env: &env [{name: VALKEY_PASSWORD_FILE, value: /login/word}]
          volumeMounts: &mounts [{name: config, mountPath: /sentinel}, {name: login, mountPath: /login}]
        - {name: sentinel, image: "valkey:9", ports: [{containerPort: 26379}], env: *env, volumeMounts: *mounts}
