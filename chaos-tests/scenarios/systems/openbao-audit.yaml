# For ../blocked-audit.yaml. OpenBao writes its audit log to a pipe, from which a collector reads.
like: openbao
title: OpenBao with one audit device
processes:
  openbao:
    command: [/bin/sh, /start.sh]
    files:
      /start.sh: |
        [ -p /tmp/audit ] || mkfifo /tmp/audit
        cat <>/tmp/audit >/dev/null &
        echo $! >/tmp/collector
        exec bao server -config=/openbao.hcl -config=/audit.hcl
      /audit.hcl: |
        audit "file" "collector" {
          options { file_path = "/tmp/audit" }
        }
