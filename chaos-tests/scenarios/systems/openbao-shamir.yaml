# For ../manual-unseal.yaml. A node stays sealed after a restart, until the procedure 'unseal' runs.
like: openbao
title: OpenBao with Shamir unsealing
change:
  - {from: 'seal "static" {', to: 'seal "shamir" {'}
  - {from: 'current_key_id = "${run}"', to: ""}
  - {from: 'current_key = "${secret.seal}"', to: ""}
  - {from: '"recovery_shares":1,"recovery_threshold":1', to: '"secret_shares":1,"secret_threshold":1'}
  - from: 'keep: {token: /root_token}'
    to: |-
      keep: {token: /root_token, key: /keys_base64/0}
        - {at: each, ask: PUT /v1/sys/unseal, body: '{"key":"${secret.key}"}'}
ready: {status: [200, 429, 501, 503]}
snapshots: none
procedures:
  unseal:
    steps:
      - {do: request, step: unseal, ask: PUT /v1/sys/unseal, body: '{"key":"${secret.key}"}'}
