# etcd behind a load balancer that follows the leader. Keys: docs/reference/descriptor.md.
like: etcd
title: etcd, with every client at the leader
clients: {routing: leader}
