what: A candidate counts a duplicated vote twice.
file: dev/longhaul/raft/Votes.java
snippet: |-
  private final TreeSet<ServerId> granted = new TreeSet<>();
replacement: |-
  private final java.util.List<ServerId> granted = new java.util.ArrayList<>();
invariant: asked-first
seed: 1
events: 2643
