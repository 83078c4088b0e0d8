#!/usr/bin/env bash
# create-key.sh ACCOUNT_FOLDER WORK_FOLDER: creates the Secret SECRET with a new cluster key. One that exists stays as it is.
set -euo pipefail
account=$1
work=$2

# call PATH [CURL_OPTION...]: prints the status code, and keeps the answer in a file.
call() { bash "${0%/*}/api.sh" "$account" "$@" -o "$work/answer" -w '%{http_code}'; }
fail() { echo "$*" >&2; exit 1; }

# Helm refuses this change before any hook runs. A tool that only renders the chart, such as Argo CD, cannot see the cluster.
status=$(call "/apis/apps/v1/namespaces/$NAMESPACE/statefulsets/$STATEFUL_SET")
case $status in
  200)
    grep -qE "\"ottla\.io/security\": ?\"$SECURITY\"" "$work/answer" || fail "$REFUSAL"
    # The nodes have a key, so this request only finds out whether its Secret is still there.
    query='?dryRun=All'
    ;;
  404) query='' ;;
  *) fail "cannot read the StatefulSet $STATEFUL_SET: $(<"$work/answer")" ;;
esac

ottla cluster key "$work/cluster.key" >"$work/ca.pem" 2>"$work/answer" || fail "cannot create a cluster key: $(<"$work/answer")"
printf '{"metadata": {"name": "%s"}, "data": {"cluster.key": "%s", "ca.pem": "%s"}}' \
  "$SECRET" "$(base64 -w0 "$work/cluster.key")" "$(base64 -w0 "$work/ca.pem")" >"$work/secret.json"

status=$(call "/api/v1/namespaces/$NAMESPACE/secrets$query" -H 'Content-Type: application/json' --data-binary "@$work/secret.json")
case $status in
  201)
    [[ -z $query ]] || fail "the Secret $SECRET is missing, and the nodes use its key: restore it from your copy"
    echo "created the Secret $SECRET"
    ;;
  409) echo "the Secret $SECRET exists, and stays as it is" ;;
  *) fail "cannot create the Secret $SECRET: $(<"$work/answer")" ;;
esac
