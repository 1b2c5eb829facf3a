what: A snapshot omits the time at which each client session was last used.
file: dev/longhaul/raft/Sessions.java
snippet: |-
  session.lastUsed = one.lastUsed();
replacement: |-
  session.lastUsed = one.id();
invariant: snapshot-equals-log
seed: 19
events: 857
