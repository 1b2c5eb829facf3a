# Three OpenBao servers on Raft storage behind HAProxy, as a team might write them for a single host.
name: openbao-haproxy

x-server: &server
  image: openbao/openbao:2.7.2
  command: server -config=/etc/openbao.hcl
  restart: unless-stopped
  configs: [{source: openbao, target: /etc/openbao.hcl}]

services:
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
  haproxy:
    image: haproxy:2.6.12
    restart: unless-stopped
    depends_on: [bao1, bao2, bao3]
    ports: ["127.0.0.1:8200:8200"]
    volumes: [./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro]

configs:
  openbao: {file: openbao.hcl}

volumes: {data1: {}, data2: {}, data3: {}}
