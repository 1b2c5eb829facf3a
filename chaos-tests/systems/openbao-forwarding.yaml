# OpenBao as applications typically use it: each client connects to the node in its own region, which forwards requests
# to the active node. Keys: docs/reference/descriptor.md.
like: openbao
title: OpenBao on Raft storage, with request forwarding
change:
  # Match the client timeout. Longer-lived requests would pile up behind OpenBao's per-key lock.
  - {from: '# Clients send requests directly to the active node.', to: 'stay: 2 s'}
  - {from: ', X-Vault-No-Request-Forwarding: "true"', to: ""}
  # A standby that forwards a write and gets no reply returns 307, or 503 if it was sealed meanwhile. The write may
  # still have been applied. With 'stay', a 307 for a write always counts as unknown.
  - {from: "{status: 503, text: sealed, is: not_leader}", to: "{status: 503, text: sealed, is: unknown}"}
