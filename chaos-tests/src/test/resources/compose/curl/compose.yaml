services:
  bao:
    image: openbao/openbao:2.7.2
    command: server -config=/etc/openbao.hcl
    environment: {PURPOSE: fixture}
    configs: [{source: openbao, target: /etc/openbao.hcl}]
configs:
  openbao:
    content: |
      api_addr     = "http://bao:8200"
      cluster_addr = "https://bao:8201"
      storage "raft" {
        path                   = "/openbao/file"
        performance_multiplier = 1
      }
      listener "tcp" {
        address     = "0.0.0.0:8200"
        tls_disable = true
      }
