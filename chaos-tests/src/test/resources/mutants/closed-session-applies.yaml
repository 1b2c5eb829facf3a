what: A node applies a command from a closed client session as if the command belonged to no session.
file: dev/longhaul/raft/Sessions.java
snippet: |-
              return unknown;
replacement: |-
              return command.get();
invariant: applied-once
seed: 30
events: 4522
