title: A partition
world: three-az
timeouts: 150-300
length: 4s
schedule:
  - {at: 1s, fault: cut-off, target: leader, for: 1s}
