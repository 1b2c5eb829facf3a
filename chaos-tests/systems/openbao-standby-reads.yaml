# OpenBao with its default read behavior: standbys serve local reads, even during a partition. Keys:
# docs/reference/descriptor.md.
like: openbao
title: OpenBao on Raft storage, with standby reads enabled
change:
  - {from: disable_standby_reads = true, to: ""}
  - {from: "Non-default: otherwise standbys serve local reads, even during a partition.", to: ""}
  - {from: "reads: linearizable", to: "reads: local"}
