# Substitute for quay.io/coreos/etcd:v3.6.17, without etcdctl and etcdutl. Like the original, it has no shell.
FROM scratch
COPY etcd /usr/local/bin/etcd
WORKDIR /var/etcd/
WORKDIR /var/lib/etcd/
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
