#!/usr/bin/env bash
# release-0.3.0.sh LAUNCHER BOOTSTRAP URL FOLDER: a user's script for what 0.3.0 added. Every later version prints the same. The
# node has the topics `events` and `ledger`, and FOLDER has profiles; the script leaves both as they were, and works on a queue of its own.
set -euo pipefail
launcher=$1 bootstrap=$2 url=$3
cd "$4"
export XDG_CONFIG_HOME=$PWD/config
ottla() { "$launcher" "$@" --bootstrap "$bootstrap"; }
http() { "$launcher" "$@" --url "$url"; }
status() { curl -sS -o /dev/null -w '%{http_code}\n' "$@"; }
post() { status -X POST "$group/receipts/$(jq -r .receipt job.json)/$1"; }

"$launcher" profile list
http partition check ledger >/dev/null && echo "no damage"
http tier flush >/dev/null && echo flushed
ottla acl readers shop-orders

name=script-$RANDOM$RANDOM
group=$url/v3/clusters/$(curl -sS "$url/v3/clusters" | jq -r '.data[0].cluster_id')/share-groups/$name
ottla topic create "$name" --partitions 1 >/dev/null
ottla setting set --group "$name" share.auto.offset.reset=earliest >/dev/null
status "$url/topics/$name" -H 'Content-Type: application/vnd.kafka.json.v2+json' -d '{"records":[{"value":"resize"}]}'
curl -sSf "$group/topics/$name/records?lease_ms=3600000" | jq -ce '.data[0]' >job.json
jq -c '{offset, delivery_count, long_lease: (.lease_ms > 60000)}' job.json
curl -sSf "$group/topics/$name/records?timeout_ms=500" | jq -c '{data, empty_reason}'
post 'release?delay_ms=3600000'
curl -sSf "$group/topics/$name/records?timeout_ms=500" | jq -c '{data, empty_reason}'
post accept
