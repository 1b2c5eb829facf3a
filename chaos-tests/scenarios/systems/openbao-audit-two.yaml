# For ../blocked-audit.yaml. OpenBao writes its audit log to a pipe, from which a collector reads, and to a file.
like: openbao
title: OpenBao with two audit devices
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
        audit "file" "local" {
          options { file_path = "/tmp/audit.log" }
        }
