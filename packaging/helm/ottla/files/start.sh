#!/usr/bin/env bash
# Starts a node with the given arguments, and adds those that Kubernetes cannot put together.
set -euo pipefail

set -- "$@" "--node-id=$((FIRST_NODE_ID + POD_INDEX))"

if [[ -n ${RACK_FILE:-} ]]; then set -- "$@" "--rack=$(<"$RACK_FILE")"; fi

if [[ -n ${EXTERNAL_HOST:-} ]]; then
  [[ $EXTERNAL_HOST != *:* ]] || EXTERNAL_HOST="[$EXTERNAL_HOST]"
  port=${EXTERNAL_PORT:-$((FIRST_NODE_PORT + POD_INDEX))}
  set -- "$@" --set "advertised.listeners=CLIENTS://$CLIENTS_ADDRESS,EXTERNAL://$EXTERNAL_HOST:$port"
fi

exec ottla "$@"
