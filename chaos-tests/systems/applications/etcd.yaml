# What applications ask of etcd, through its JSON gateway. 'read' and 'write' are the descriptor's get and put. Keys:
# docs/reference/application.md.
operations:
  lease:
    ask: POST /v3/lease/grant
    body: '{"TTL":${ttl}}'
    keep: {lease: /ID}
    # 404 means that the lease has expired.
    revoke: {ask: POST /v3/lease/revoke, body: '{"ID":"${lease}"}', status: [200, 404]}
  keep-alive:
    ask: POST /v3/lease/keepalive
    body: '{"ID":"${lease}"}'
    answers:
      - {status: 200, has: /result/TTL, is: done}
      - {status: 200, has: /result/ID, is: absent}
  watch:
    ask: POST /v3/watch
    body: '{"create_request":{"key":"${key|base64}"}}'
    answers:
      - {has: /result/events/0, is: done, value: /result/events/0/kv/value, coded: base64}

# An example. Set -Dapp.mix from your metrics.
mix: {read: 70, write: 20, keep-alive: 9, lease: 1}
renewal: keep-alive
watch: watch

# From options.go, retry.go and lease.go of go.etcd.io/etcd/client/v3 3.7.5. That client leaves the timeout to its
# caller, so 5 s is Longhaul's choice. With three endpoints, it pauses for 25 ms before every second retry (client.go).
client: {timeout: 5 s, retries: 99, backoff: 11.25ms..13.75ms, sendOnce: [write], waitForNode: yes, renewAfter: 33 %}
