# The smallest project with two regions, a kept secret, and a step that a restart repeats.
compose: compose.yaml
name: pair
topology: us-eu-ap
regions:
  us-east-1: [primary]
  ap-northeast-1: [replica]
failover: 5 s
clients: {connect: "primary:6379", image: primary}
setup:
  - {at: primary, ask: EXEC valkey-cli acl genpass, text: "^[0-9a-f]{64}$", keep: {token: body}}
  - {at: primary, ask: "EXEC valkey-cli set token ${secret.token}", text: OK}
  - {at: primary, ask: EXEC valkey-cli config set maxclients 123, text: OK, restart: yes}
write: {ask: "RUN valkey-cli -h $HOST set ${key} ${value}", text: OK}
read: {ask: "RUN valkey-cli -h $HOST get ${key}"}
images:
  longhaul/valkey:9.1.0: [valkey/valkey:9.1.0, longhaul/valkey:9.1.0]
