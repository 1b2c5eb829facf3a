# Two of three sites are lost for good, and the operator acts 10 s later. Run it with "longhaul run lost-quorum".
title: Recovery from a lost quorum
system: [etcd, openbao]
topology: us-eu-ap
schedule:
  - {fault: region_loss, target: leader}
  - {fault: region_loss, target: follower}
  - {do: wait, for: 10s}
  - {do: procedure, name: lost-quorum}
  - {do: wait, for: 5s}
  - {do: heal, step: provide new sites}
  - {do: procedure, name: rebuild}
