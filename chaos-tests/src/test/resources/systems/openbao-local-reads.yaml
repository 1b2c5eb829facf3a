# For FreeRemediesAcceptance.
like: openbao
title: OpenBao with standby reads
change:
  - {from: disable_standby_reads = true, to: ""}
  - {from: "reads: linearizable", to: "reads: local"}
  # A test cannot read the root token, so it gets a token with a known ID.
  - from: "- ask: POST /v1/sys/mounts/kv"
    to: |-
      - ask: POST /v1/auth/token/create
          headers: {X-Vault-Token: "${secret.token}"}
          body: '{"id":"test-operator","ttl":"1h","meta":{"run":"${run}"}}'
        - ask: POST /v1/sys/mounts/kv
