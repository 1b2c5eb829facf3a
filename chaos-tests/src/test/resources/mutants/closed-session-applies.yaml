what: A node applies a command from a closed session as if the command had no session.
file: dev/longhaul/raft/Sessions.java
snippet: |-
              return unknown;
replacement: |-
              return command.get();
invariant: applied-once
seed: 1000000000056
events: 7191
