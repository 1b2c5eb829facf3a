# Runs one Valkey command on the primary that the Sentinel at $HOST:$PORT names.
set -e
primary=$(valkey-cli -e -h "$HOST" -p "$PORT" sentinel get-primary-addr-by-name main)
REDISCLI_AUTH=$PASSWORD exec valkey-cli -e -h "${primary%%[!0-9.]*}" "$@"
