# Five regions around the globe.
title: Around the globe (AWS Virginia, Oregon, Ireland, Tokyo, Sydney)
nodes: [us-east-1, us-west-2, eu-west-1, ap-northeast-1, ap-southeast-2]
matrix: aws_cloudping_p50_1y.csv
local:
  matrix: aws_interaz_2019-06.csv
  from: us-east-1a
  to: us-east-1b
  source: a client in another zone of the node's region

# Half-width of the uniform jitter, as a fraction of the one-way delay.
# Links use whole milliseconds, so jitter below 0.5 ms has no effect.
jitter:
  share: 0.011
  source: "1 h of pings over 380 GCP region pairs, 2019: median mdev/avg 0.44 % of the round trip, as two uniform one-way draws"

# Slow random drift of the RTT. 'spread' is the standard deviation of ln(RTT). The RTT changes at most every 30 s.
drift:
  spread: 0.031
  step: 30 s
  memory: 12 h
  source: "spread: median of ln(p90/p50)/1.28 over 1056 AWS region pairs, 1 year (cloudping.co, 2025-07); step and memory assumed"

# Latency spikes on each directed link. Small added delays are far more frequent than large ones.
episodes:
  perHour: 1
  duration: 1 s
  added: 2ms-500ms
  source: "fitted to the peaks in 276 pair-hours of pings between GCP and AWS regions (fantoch, 2019 and 2020)"
