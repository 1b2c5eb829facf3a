# Substitute for quay.io/coreos/etcd:v3.6.17, without etcdctl, and with only the snapshot command of etcdutl. Like the
# original, it has no shell.
FROM scratch
COPY etcd etcdutl /usr/local/bin/
WORKDIR /var/etcd/
WORKDIR /var/lib/etcd/
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
