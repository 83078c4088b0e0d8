#!/usr/bin/env bash
# live.sh URL: succeeds while the node answers, or the pod is held. The node's certificate does not name the loopback address.
[[ -e $HELD_FILE ]] || exec curl -fsk --noproxy '*' -o /dev/null "$1"
