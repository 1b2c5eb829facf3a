paxos: done-operation-done-again
invariant: linearizable
seed: 1000000000000060
events: 1765
