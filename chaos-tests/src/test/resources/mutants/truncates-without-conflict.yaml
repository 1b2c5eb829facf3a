what: A follower truncates its log whenever it receives an entry at an index that it already has, even without a conflict (openraft issue 511).
file: dev/longhaul/raft/Following.java
snippet: |-
  for (Entry entry : entries) {
              if (entry.index() <= state.log.lastIndex()) {
                  if (state.log.term(entry.index()) == entry.term()) {
                      continue;
                  }
                  if (entry.index() <= state.commitIndex) {
                      throw new IllegalStateException("the leader of term " + state.currentTerm
                              + " would overwrite entry " + entry.index() + ", which is committed");
                  }
                  out.truncateFrom(entry.index());
              }
              out.append(entry);
          }
replacement: |-
  if (!entries.isEmpty() && entries.get(0).index() <= state.log.lastIndex()) {
      out.truncateFrom(entries.get(0).index());
  }
  entries.forEach(out::append);
invariant: committed-stays
seed: 1
events: 722
