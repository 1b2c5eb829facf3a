kubernetes: {manifests: etcd.yaml}
topology: single-zone
regions: {1: [worker-1]}
clients: {connect: "etcd:2379"}
setup:
  - {at: "etcd-0:2379", ask: GET /health, within: 10 min}
write:
  ask: POST /v3/kv/put
  body: '{"key": "${key|base64}", "value": "${value|base64}"}'
read:
  ask: POST /v3/kv/range
  body: '{"key": "${key|base64}"}'
  value: /kvs/0/value
  coded: base64
  absent: {status: 200, has: /header, sizes: {/kvs: "0"}}
