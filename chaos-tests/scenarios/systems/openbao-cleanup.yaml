# For ../instance-refresh.yaml. One minute is the shortest threshold. The default is 24 hours, because a short one can
# also remove a new node that is still loading a large snapshot.
like: openbao
title: OpenBao with the cleanup of dead servers
change:
  - from: '"server_stabilization_time":"1s"'
    to: '"server_stabilization_time":"1s","cleanup_dead_servers":true,"dead_server_last_contact_threshold":"1m","min_quorum":${voters}'
