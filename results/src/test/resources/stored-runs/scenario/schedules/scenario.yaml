title: "A firewall drops the audit traffic"
length: 28000 ms
schedule:
  - {at: 2000 ms, fault: cut_off, target: "node 1", for: 22000 ms}
