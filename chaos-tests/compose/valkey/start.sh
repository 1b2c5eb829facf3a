# Sentinel rewrites both kinds of configuration, so a container restarts in its last role.
set -e
password=$(cat /run/secrets/password)
if [ "$1" = sentinel ]; then
  [ -e sentinel.conf ] || printf '%s\n' "sentinel monitor main $PRIMARY 6379 2" "sentinel auth-pass main $password" \
    'sentinel down-after-milliseconds main 3000' 'sentinel failover-timeout main 6000' >sentinel.conf
  exec valkey-sentinel sentinel.conf
fi
if [ ! -e valkey.conf ]; then
  printf '%s\n' "requirepass $password" "primaryauth $password" 'appendonly yes' 'repl-diskless-sync-delay 0' >valkey.conf
  hostname -i | grep -qwF "$PRIMARY" || echo "replicaof $PRIMARY 6379" >>valkey.conf
fi
exec valkey-server valkey.conf
