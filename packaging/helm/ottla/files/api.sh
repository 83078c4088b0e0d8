#!/usr/bin/env bash
# api.sh ACCOUNT_FOLDER PATH [CURL_OPTION...]: calls Kubernetes' API server as the pod's service account.
set -euo pipefail

host=$KUBERNETES_SERVICE_HOST
[[ $host != *:* ]] || host="[$host]"
# The token goes through standard input, because arguments are visible to other processes.
echo "Authorization: Bearer $(<"$1/token")" | curl -sS --noproxy '*' --max-time 30 --cacert "$1/ca.crt" -H @- "${@:3}" \
  "https://$host:$KUBERNETES_SERVICE_PORT$2"
