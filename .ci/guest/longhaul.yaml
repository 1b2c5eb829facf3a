compose: compose.yaml
name: profiles
topology: us-eu-ap
regions:
  us-east-1: [confined]
  eu-west-1: [unconfined]
  ap-northeast-1: [privileged]
failover: 30 s
clients: {connect: "confined:6379", image: confined}
write: {ask: "RUN valkey-cli -h $HOST set ${key} ${value}", text: OK}
read: {ask: "RUN valkey-cli -h $HOST get ${key}"}
