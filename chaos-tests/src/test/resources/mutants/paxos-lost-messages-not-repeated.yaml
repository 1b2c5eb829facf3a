paxos: lost-messages-not-repeated
invariant: liveness
seed: 1000000000000055
events: 6457
