# Does a leader with a bad disk give up leadership? See docs/guides/test-bad-disks.md.
title: The leader's disk slows down, fills up, fails and stalls
system: etcd
topology: us-eu-ap
workload: {puts: 0.5, rate: 2, timeout: 5s}
schedule:
  - {at: 5s, fault: disk_slow, target: leader, delay: 100 ms, for: 10s}
  - {at: 25s, fault: disk_full, target: leader, for: 25s}
  - {at: 70s, fault: disk_error, target: leader, for: 25s}
  # Last, because a product may hang for good, and no later fault would then take effect.
  - {at: 115s, fault: disk_stall, target: leader, for: 30s}
# Long enough for such a hang to miss the default RTO of 60 s.
length: 185s
