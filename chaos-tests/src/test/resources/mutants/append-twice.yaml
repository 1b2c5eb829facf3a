what: A leader appends each command twice.
file: dev/longhaul/raft/Replication.java
snippet: |-
  out.append(new Entry(index, state.currentTerm, kind, command));
replacement: |-
  out.append(new Entry(index, state.currentTerm, kind, command));
          if (kind == Entry.Kind.COMMAND) {
              out.append(new Entry(index + 1, state.currentTerm, kind, command));
          }
invariant: requests-are-answered
seed: 1
events: 506
