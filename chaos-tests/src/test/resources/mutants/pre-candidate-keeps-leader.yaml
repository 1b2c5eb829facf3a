what: A pre-candidate still recognizes the old leader (etcd issue 8334).
file: dev/longhaul/raft/Transitions.java
snippet: |-
  setLeader(Optional.empty());
          resetElectionTimer();
      }

      /** Section 5.2: raises
replacement: |-
  resetElectionTimer();
      }

      /** Section 5.2: raises
invariant: leader-is-known
seed: 1
events: 1784
