storage "raft" {
  path = "/openbao/file"
  retry_join { leader_api_addr = "http://bao1:8200" }
  retry_join { leader_api_addr = "http://bao2:8200" }
  retry_join { leader_api_addr = "http://bao3:8200" }
}

listener "tcp" {
  address     = "0.0.0.0:8200"
  tls_disable = true
}

disable_standby_reads = true
