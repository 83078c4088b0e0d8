#!/usr/bin/env bash
# pre-stop.sh URL SECONDS FILE: waits until the cluster can do without this node, the time is over, or somebody creates FILE.
# Kubernetes stops the node afterwards in any case. The node's certificate does not name the loopback address.
until curl -fsk --noproxy '*' --max-time 2 -o /dev/null "$1"; do
  case $? in
    # Nothing listens, so the node is starting or has ended, and serves nobody.
    7) exit 0 ;;
    # No answer came. A node that is silent on /health/live too is frozen, and the cluster already does without it.
    28) curl -sk --noproxy '*' --max-time 5 -o /dev/null "${1%/*}/live" || exit 0 ;;
  esac
  if ((SECONDS >= $2)) || [[ -e $3 ]]; then
    echo "the node stops although the cluster needs it: $(curl -sk --noproxy '*' --max-time 1 "$1")" >&2
    exit 1
  fi
  sleep 0.5
done
