# Patroni maintains the endpoints of the Service that has no selector.
{kind: Secret, metadata: {name: login}, stringData: {PATRONI_SUPERUSER_PASSWORD: not-a-real-password}}
---
{kind: Service, metadata: {name: a}, spec: {selector: {app: pg, role: replica}, ports: [{port: 5432}]}}
---
{kind: Service, metadata: {name: pg}, spec: {ports: [{port: 5432}]}}
---
kind: StatefulSet
metadata: {name: pg}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: pg}}
    spec:
      containers:
        - {name: metrics, image: postgres-exporter, ports: [{containerPort: 9187}]}
        - name: db
          image: spilo-17
          ports: [{containerPort: 5432}]
          env: [{name: POSTGRESQL_LOG_HOSTNAME, value: "true"}]
          envFrom: [{secretRef: {name: login}}]
