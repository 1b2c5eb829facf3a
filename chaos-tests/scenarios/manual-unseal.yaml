# A node restarts and stays sealed. Before the operator responds, the leader fails too. Run it with
# "longhaul run manual-unseal". For your own response time, copy this file and change the last 'at'.
title: Second failure before a manual unseal
system: [openbao-shamir, openbao]
remedy:
  system: openbao
  text: Use auto-unseal.
topology: us-eu-ap
schedule:
  - {fault: kill, target: follower}
  - {do: start}
  - {at: 30s, fault: kill, target: leader}
  - {do: start}
  - {at: 2min, do: procedure, name: unseal, target: all, optional: yes}
  - {do: wait}
