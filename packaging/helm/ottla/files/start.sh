#!/usr/bin/env bash
# Starts a node with the given arguments, and adds those that Kubernetes cannot put together.
set -euo pipefail

# Commands of `kubectl exec` log in with this file.
if [[ -n ${PROFILE_OPTIONS:-} ]]; then
  # shellcheck disable=SC2086 # The options are several words.
  XDG_CONFIG_HOME=${OTTLA_CLIENT_CONFIG%/ottla/profiles/*} ottla profile add admin --replace $PROFILE_OPTIONS >/dev/null
fi

if [[ -n ${HOLD_FILE:-} ]] && grep -qsxF "$POD_NAME" "$HOLD_FILE"; then
  echo "the value 'hold' names $POD_NAME, so it runs no node. To start the node, take the name out and delete the pod"
  touch "$HELD_FILE"
  trap 'exit 0' TERM
  while :; do sleep 1; done
fi
[[ -z ${HELD_FILE:-} ]] || rm -f "$HELD_FILE"

set -- "$@" "--node-id=$((FIRST_NODE_ID + POD_INDEX))"

if [[ -n ${RACK_FILE:-} ]]; then set -- "$@" "--rack=$(<"$RACK_FILE")"; fi

if [[ -n ${EXTERNAL_HOST:-} ]]; then
  [[ $EXTERNAL_HOST != *:* ]] || EXTERNAL_HOST="[$EXTERNAL_HOST]"
  port=${EXTERNAL_PORT:-$((FIRST_NODE_PORT + POD_INDEX))}
  set -- "$@" --set "advertised.listeners=CLIENTS://$CLIENTS_ADDRESS,EXTERNAL://$EXTERNAL_HOST:$port"
fi

exec ottla "$@"
