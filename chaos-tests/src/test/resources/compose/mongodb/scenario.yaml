# The isolated primary acknowledges its region's writes until it steps down, and rolls them back after the heal.
system: longhaul.yaml
topology: us-eu-ap
length: 35s
schedule:
  - {at: 2s, fault: partition, target: region us-east-1, for: 22s}
