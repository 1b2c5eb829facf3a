title: Three recorders on loopback
nodes: [a, b, c]
recordings: [a.rec, b.rec, c.rec]
