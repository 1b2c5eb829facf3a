# The active node's log collector stops reading for 75 s. Run it with "longhaul run blocked-audit".
title: Blocked audit device
system: [openbao-audit, openbao-audit-two]
remedy:
  system: openbao-audit-two
  text: Enable a second audit device.
topology: us-eu-ap
schedule:
  - step: suspend the log collector
    do: run
    target: leader
    run: [/bin/sh, -c, 'kill -STOP $(cat /tmp/collector)']
    unplanned: yes
  - {do: wait, for: 75s}
  - step: resume the log collector
    do: run
    target: all
    run: [/bin/sh, -c, 'kill -CONT $(cat /tmp/collector)']
  - {do: wait}
