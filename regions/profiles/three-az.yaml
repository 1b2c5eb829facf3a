# Three availability zones in one region. Each pair has an RTT of 1.0 ms, the median of 47 measured AWS zone pairs.
title: Three zones of one region (AWS Paris)
nodes: [eu-west-3a, eu-west-3b, eu-west-3c]
matrix: aws_interaz_2019-06.csv
local:
  matrix: ibm_interaz_2026-08-16.csv
  from: us-south-dal10-a
  to: us-south-dal10-a
  source: "assumed: AWS publishes no round trip inside a zone; that of another cloud stands in"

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
