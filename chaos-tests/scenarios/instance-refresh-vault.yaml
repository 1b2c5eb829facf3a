# An autoscaling group terminates each instance, starts a new one and waits for its warm-up. Nobody removes the old
# voters. Run it with "longhaul run instance-refresh-vault". For your own warm-up, copy this file and change 'for'.
title: Instance refresh
system: [vault, vault-cleanup]
remedy:
  system: vault-cleanup
  text: >-
    Terminated instances stay voters until the quorum is lost. Set autopilot's cleanup_dead_servers, with a
    dead_server_last_contact_threshold below the time between two replacements, and min_quorum equal to the number of
    voters. With a lower min_quorum, any outage longer than that threshold removes voters for good.
topology: us-eu-ap
schedule:
  - {do: replace, target: followers, for: 75s, within: 90s}
  - {do: replace, target: leader, within: 90s}
