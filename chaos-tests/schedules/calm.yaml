# Runs the workload for 30 s before the first fault, to measure latency in steady state.
schedule:
  - {at: 30s, fault: pause, target: follower, for: 1s}
