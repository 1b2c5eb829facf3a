# Process 1 of a pod. The node's container shares the pod's PID namespace, so this script can signal the node whatever its image or
# user. It reads one command per line and answers "TIME RESULT", where TIME is the wall clock just before the command took effect.
#   KILL, CONT  send the signal to every other process in the namespace; RESULT is whether there was one
#   STOP        does the same; RESULT is whether all of them were then seen to be stopped
#   0           sends nothing; RESULT is whether another process exists
#   TCP         sends nothing; RESULT is "to" and ",ADDRESS" for each TCP connection that is retransmitting (needs ss)
# It needs bash 5, which has a clock without a fork and reaps orphans while it waits for input.

# "kill -1" must never run in a namespace that is not the pod's own.
if [ $$ != 1 ] || [ -z "${EPOCHREALTIME:-}" ]; then
    while read -r _; do echo "0 unsupported"; done
    exit
fi

# The disk injector shares the namespace, but is no part of the node. It must answer while the node is paused.
node_exists() {
    for file in /proc/[0-9]*/comm; do
        [ "$file" != /proc/1/comm ] && read -r name <"$file" && [ "$name" != longhaul-disk ] && return
    done 2>/dev/null
}

all_stopped() {
    for file in /proc/[0-9]*/stat; do
        [ "$file" != /proc/1/stat ] && read -r stat <"$file" || continue
        case $stat in *"(longhaul-disk)"*) kill -s CONT "${stat%% *}"; continue ;; esac
        case ${stat##*) } in [TtZ]*) ;; *) return 1 ;; esac
    done 2>/dev/null
}

retransmitting() {
    ss -Htno state established state syn-sent |
        sed -n 's/.*[ :]\([0-9.]*\)]*:[0-9]* *timer:(on,[^,]*,[1-9].*/,\1/p' | tr -d '\n'
}

while read -r signal; do
    result=yes
    time=$EPOCHREALTIME
    if [ "$signal" = TCP ]; then
        result=to$(retransmitting)
    elif [ "$signal" = 0 ]; then
        node_exists || result=no
    else
        kill -s "$signal" -- -1 2>/dev/null || result=no
    fi
    if [ "$signal $result" = "STOP yes" ]; then
        deadline=$((SECONDS + 2))
        until all_stopped; do
            [ $SECONDS -lt $deadline ] || { result=no; break; }
        done
    fi
    echo "$time $result"
done
