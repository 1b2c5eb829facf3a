# For ../lost-key-server.yaml. The nodes unseal through the transit engine of another OpenBao server.
like: openbao
title: OpenBao with one transit key server
change:
  - {from: seal "static", to: seal "transit"}
  - {from: 'current_key_id = "${run}"', to: 'address = "${keyServer}", token = "${secret.transit}"'}
  - {from: 'current_key = "${secret.seal}"', to: 'mount_path = "transit", key_name = "unseal", disable_renewal = "true"'}
secrets: {transit: 24}
lists:
  keyServer: {of: keys, near: yes, each: "http://${at.api}"}
procedures: none
processes:
  openbao:
    # Without its key server, OpenBao exits. The vendor's systemd unit then starts it again after 5 s.
    command: [/bin/sh, -c, until bao server -config=/openbao.hcl; do sleep 5; done]
  keys:
    images: ["openbao/openbao:2.7.2", "quay.io/openbao/openbao:2.7.2", "longhaul/openbao:2.7.2"]
    build: openbao
    regions: ["3"]
    ports: {api: nodes}
    command: [/bin/sh, /start.sh]
    environment:
      BAO_ADDR: http://127.0.0.1:${port.api}
      BAO_TOKEN: ${secret.transit}
      BAO_DEV_ROOT_TOKEN_ID: ${secret.transit}
    files:
      /key: ${secret.seal}
      # The engine gets its final path last, because a node's request would otherwise create another key.
      /start.sh: |
        set -e
        bao server -dev -dev-no-store-token -dev-listen-address=${listen.api} >/dev/null &
        until bao secrets enable -path=new transit 2>/dev/null; do sleep 0.5; done
        bao transit import new/keys/unseal @/key
        bao secrets move new transit
        echo 'the key is available'
        wait
    ready: the key is available
