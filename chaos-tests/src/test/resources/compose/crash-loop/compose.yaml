# Three OpenBao servers that unseal themselves with a key held by a fourth server.
name: transit-unseal

x-server: &server
  image: openbao/openbao:2.7.2
  command: server -config=/etc/server.hcl
  restart: unless-stopped
  depends_on: [unsealer]
  configs: [{source: server, target: /etc/server.hcl}]

services:
  unsealer:
    image: openbao/openbao:2.7.2
    command: server -config=/etc/unsealer.hcl
    restart: unless-stopped
    configs: [{source: unsealer, target: /etc/unsealer.hcl}]
    volumes: [keys:/openbao/file]
  bao1:
    <<: *server
    environment: {BAO_RAFT_NODE_ID: bao1, BAO_API_ADDR: "http://bao1:8200", BAO_CLUSTER_ADDR: "https://bao1:8201"}
    volumes: [data1:/openbao/file]
  bao2:
    <<: *server
    environment: {BAO_RAFT_NODE_ID: bao2, BAO_API_ADDR: "http://bao2:8200", BAO_CLUSTER_ADDR: "https://bao2:8201"}
    volumes: [data2:/openbao/file]
  bao3:
    <<: *server
    environment: {BAO_RAFT_NODE_ID: bao3, BAO_API_ADDR: "http://bao3:8200", BAO_CLUSTER_ADDR: "https://bao3:8201"}
    volumes: [data3:/openbao/file]

configs:
  server: {file: server.hcl}
  unsealer: {file: unsealer.hcl}

volumes: {keys: {}, data1: {}, data2: {}, data3: {}}
