what: A new member counts toward quorums before it has caught up.
file: dev/longhaul/raft/MembershipChange.java
snippet: |-
  new Configuration.Member(Configuration.Kind.LEARNER,
replacement: |-
  new Configuration.Member(Configuration.Kind.VOTER,
invariant: voters-have-the-log
seed: 8
events: 174
