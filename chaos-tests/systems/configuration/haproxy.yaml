# The settings of HAProxy, and their defaults. Keys: docs/reference/descriptor.md.
format: haproxy
in: [defaults]
rejects: '\[(ALERT|WARNING)\].*(parsing|config)'
reserved: [mode, log, bind, server, global.log]
names:
  inter: {in: [default-server], default: 2s}
  fastinter: {in: [default-server]}
  downinter: {in: [default-server]}
  fall: {in: [default-server], default: 3}
  rise: {in: [default-server], default: 2}
  on-marked-down: {in: [default-server], values: [shutdown-sessions]}
  retries: {default: 3}
  timeout check: {}
  timeout connect: {}
  timeout client: {}
  timeout server: {}
  timeout queue: {}
  timeout tunnel: {}
  option redispatch: {default: false}
  option tcpka: {default: false}
  maxconn: {in: [global]}
# A check of a silent server takes a whole interval, and the next one follows an interval later.
cures:
  - cause: stale_route
    settings: {inter: 1s, fall: 2, rise: 1}
    lasts: (2 * fall + rise) * inter
    if: [2 * rtt <= inter]
    price: A server that stalls for a few seconds is taken out of service.
