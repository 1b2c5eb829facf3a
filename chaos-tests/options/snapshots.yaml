title: OpenBao in one region, with a snapshot copied to a second region every 10 s
system: openbao-snapshots
nodes: [1, 1, 1, 2]
