# The first process of a node's container: with it a node can be killed and started again while its container stays, for a container that
# ends keeps the engine busy for a while. It waits without looking.
# $1: a folder; $2: the node's arguments, a line each; what follows is its program. In the folder: "arguments", those of the next life; "lives", with
# a line for each life of the node: its process id, as it is in here, and after its end its exit status; "orders", a pipe: a line that is written
# there after an end begins the next life, but for "empty FOLDER", which removes the data of the last one and then writes "emptied".
# USR1 has a spare process started beside the node, which the order "spare" makes the next life: "spare" says which it is, "word" is a pipe from
# which it alone reads, and "ready" a folder of its own.
# TERM ends the node, and then the container with the same status.
folder=$1
arguments=$2
shift 2
mkdir -p "$folder" && rm -f "$folder/orders" && mkfifo -m 666 "$folder/orders" || exit 125
printf '%s' "$arguments" >"$folder/arguments"
exec 3<>"$folder/orders" 4>"$folder/lives"
node=
spare=
order=
status=0
stopping=

stop() {
    stopping=yes
    [ -n "$node" ] || exit "$status"
    kill -TERM "$node" 2>/dev/null
}
trap stop TERM

run() {
    while IFS= read -r argument; do set -- "$@" "$argument"; done <"$folder/arguments"
    exec "$@"
}

prepare() {
    mkdir -p "$folder/ready"
    rm -f "$folder/word"
    mkfifo -m 666 "$folder/word"
    "$@" --spare "$folder/ready" <>"$folder/word" 3<&- 4>&- &
    spare=$!
    printf '%s\n' "$spare" >"$folder/spare"
}
trap 'prepare "$@"' USR1

while :; do
    if [ "$order" = spare ]; then
        node=$spare
        rm -rf "$folder/spare" "$folder/ready"
    else
        run "$@" 3<&- 4>&- &
        node=$!
    fi
    [ -z "$stopping" ] || stop
    printf '%s ' "$node" >&4
    wait "$node"
    status=$?
    # signals end the waiting, too
    while kill -0 "$node" 2>/dev/null; do
        wait "$node"
        status=$?
    done
    node=
    printf '%s\n' "$status" >&4
    [ -z "$stopping" ] || exit "$status"
    while :; do
        until read -r order data <&3; do :; done
        [ "$order" = empty ] || break
        find "${data:?}" -mindepth 1 -delete || exit 125
        echo yes >"$folder/emptied"
    done
done
