replicas: 3
image: quay.io/coreos/etcd:v3.6.17
publishNotReadyAddresses: false
