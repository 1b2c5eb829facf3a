compose: compose.yaml
title: MongoDB with w:1
topology: us-eu-ap
regions:
  us-east-1: [mongo1]
  eu-west-1: [mongo2]
  ap-northeast-1: [mongo3]
failover: 15 s
clients:
  connect: {us-east-1: "mongo1:8080", eu-west-1: "mongo2:8080", ap-northeast-1: "mongo3:8080"}
setup:
  - {at: "mongo1:8080", ask: POST /initiate}
  - {at: "mongo1:8080", ask: POST /replicate}
  - {at: "mongo1:8080", ask: POST /allow_failover}
  - {at: ["mongo1:8080", "mongo2:8080", "mongo3:8080"], ask: POST /replicate, restored: yes}
write: {ask: "PUT /${key}/${value|url}"}
read: {ask: "GET /${key}", consistency: local}
