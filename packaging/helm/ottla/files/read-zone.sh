#!/usr/bin/env bash
# read-zone.sh ACCOUNT_FOLDER FILE: writes the zone of the machine NODE_NAME into FILE. A machine without a zone leaves it empty.
set -euo pipefail

host=$KUBERNETES_SERVICE_HOST
[[ $host != *:* ]] || host="[$host]"
# The token goes through standard input, because arguments are visible to other processes.
node=$(echo "Authorization: Bearer $(<"$1/token")" | curl -fsS --noproxy '*' --max-time 30 --cacert "$1/ca.crt" -H @- \
  "https://$host:$KUBERNETES_SERVICE_PORT/api/v1/nodes/$NODE_NAME")

label='"topology\.kubernetes\.io/zone": ?"([^"]*)"'
if [[ $node =~ $label ]]; then echo "${BASH_REMATCH[1]}"; fi >"$2"
