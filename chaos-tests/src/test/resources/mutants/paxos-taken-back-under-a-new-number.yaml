paxos: taken-back-under-a-new-number
invariant: linearizable
seed: 1000000000000022
events: 6542
