what: A candidate counts a duplicated vote twice.
file: dev/longhaul/raft/Votes.java
snippet: |-
  private final TreeSet<ServerId> granted = new TreeSet<>();
replacement: |-
  private final java.util.List<ServerId> granted = new java.util.ArrayList<>();
invariant: majority-elects
seed: 28
events: 196
