#!/usr/bin/env bash
# pre-stop.sh URL: waits up to 20 s until the cluster can do without this node. Kubernetes stops the node afterwards in any case.
# The node's certificate does not name the loopback address.
until curl -fsk --noproxy '*' --max-time 2 -o /dev/null "$1"; do
  if ((SECONDS >= 18)); then
    echo "the node stops although the cluster needs it: $(curl -sk --noproxy '*' --max-time 1 "$1")" >&2
    exit 1
  fi
  sleep 0.5
done
