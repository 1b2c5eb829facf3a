# curl commands, with steps that succeed only once, and a token that expires.
compose: compose.yaml
images: {bao: "longhaul/openbao:2.7.2"}
regions: {us-east-1: [bao]}
clients: {connect: "bao:8200"}
setup:
  - ask: curl --request POST --data @payload.json http://127.0.0.1:8200/v1/sys/init | jq
    body: '{"secret_shares": 1, "secret_threshold": 1}'
    keep: {KEY: /keys/0, ROOT: /root_token}
  - ask: |
      curl --json "{\"key\": \"$KEY\"}" $BAO_ADDR/v1/sys/unseal
    restart: yes
  - ask: |
      curl -H "X-Vault-Token: $ROOT" -d '{"type": "kv", "description": "'$PURPOSE'"}' $BAO_ADDR/v1/sys/mounts/kv
  - ask: |
      curl -H "X-Vault-Token: $ROOT" -d '{"ttl": "8s"}' $BAO_ADDR/v1/auth/token/create
    keep: {TOKEN: /auth/client_token}
    every: 2 s
write:
  ask: |
    curl --header "Authorization: Bearer $TOKEN" \
      --data '{"v": "${value|json}"}' \
      $BAO_ADDR/v1/kv/${key}
read:
  ask: curl -sS --oauth2-bearer $TOKEN $BAO_ADDR/v1/kv/${key}
  value: /data/v
leader:
  at: bao:8200
  ask: curl $BAO_ADDR/v1/sys/health
