what: A new member counts toward quorums before it has caught up.
file: dev/longhaul/raft/MembershipChange.java
snippet: |-
  new Configuration.Member(Configuration.Kind.LEARNER,
replacement: |-
  new Configuration.Member(Configuration.Kind.VOTER,
invariant: voters-have-the-log
seed: 2000000000027
events: 732
