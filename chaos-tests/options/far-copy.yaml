title: OpenBao with three voters in one region and a non-voting replica in a second region
system: openbao-far-copy
nodes: [1, 1, 1, 2]
