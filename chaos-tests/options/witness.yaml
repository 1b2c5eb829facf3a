title: OpenBao with two nodes in each of two regions, and a tie-breaking node in a third
system: openbao
nodes: [1, 1, 2, 2, 3]
