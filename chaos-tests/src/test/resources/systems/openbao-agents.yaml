# For FreeRemediesAcceptance, which creates the agents' role and the secret.
like: openbao
title: OpenBao without standby reads, and with an agent in each region
change:
  # A test cannot read the root token, so it gets a token with a known ID.
  - from: "- ask: POST /v1/sys/mounts/kv"
    to: |-
      - ask: POST /v1/auth/token/create
          headers: {X-Vault-Token: "${secret.token}"}
          body: '{"id":"test-operator","ttl":"1h","meta":{"run":"${run}"}}'
        - ask: POST /v1/sys/mounts/kv

processes:
  openbao:
    ports: {api: [nodes, clients, agent]}
  agent:
    images: ["openbao/openbao:2.7.2", "quay.io/openbao/openbao:2.7.2", "longhaul/openbao:2.7.2"]
    build: openbao
    ports: {}
    # The test finds the container by the last argument.
    command: [/bin/sh, /start.sh, "agent-${run}-${localNode}"]
    ready: "^file="
    files:
      /role-id: agent
      /secret-id: test-agent
      # The loop is the application: it reads the file for as long as the agent runs.
      /start.sh: |
        while sleep 0.5; do echo "file=$(cat /tmp/secret 2>/dev/null)"; done &
        exec bao agent -config=/agent.hcl
      /agent.hcl: |
        vault { address = "http://${localApi}" }
        auto_auth {
          method "approle" {
            mount_path = "auth/remedies"
            # Non-default: the agent starts before the cluster, and would back off for minutes.
            max_backoff = "2s"
            config = {
              role_id_file_path = "/role-id"
              secret_id_file_path = "/secret-id"
              remove_secret_id_file_after_reading = false
            }
          }
        }
        # Non-default: 10 s instead of 5 minutes.
        template_config { static_secret_render_interval = "10s" }
        template {
          destination = "/tmp/secret"
          contents = "{{ with secret \"kv/data/remedies\" }}{{ .Data.data.v }}{{ end }}"
        }

lists:
  localApi: {of: all, near: yes, each: "${at.api}"}
  localNode: {of: all, near: yes, each: "${node}"}
