#!/usr/bin/env bash
# release-0.2.0.sh LAUNCHER BOOTSTRAP URL FOLDER: a user's script for what 0.2.0 added. Every later version prints the
# same. The node has the tiered topic `events`; the script leaves it as it was, and works on a queue of its own.
set -euo pipefail
launcher=$1 bootstrap=$2 url=$3
cd "$4"
ottla() { "$launcher" "$@" --bootstrap "$bootstrap"; }
http() { "$launcher" "$@" --url "$url"; }
status() { curl -sS -o /dev/null -w '%{http_code}\n' "$@"; }
post() { status -X POST "$group/receipts/$(jq -r .receipt job.json)/$1"; }

http tier status --json | jq -c '.brokers[], (.partitions[] | {topic, logStart, localStart, tieredEnd, storeBytes, blocked})'
ottla cluster balance --json | jq -c '{mode, plannedMoves, pinnedPartitions}'

name=script-$RANDOM$RANDOM
group=$url/v3/clusters/$(curl -sS "$url/v3/clusters" | jq -r '.data[0].cluster_id')/share-groups/$name
ottla topic create "$name" --partitions 1 >/dev/null
ottla setting set --group "$name" share.auto.offset.reset=earliest >/dev/null
printf 'resize\n' | ottla produce "$name" 2>/dev/null
for verdict in release accept; do
  curl -sSf "$group/topics/$name/records" | jq -ce '.data[0]' >job.json
  jq -c 'keys, {offset, value, delivery_count, lease_ms}' job.json
  post renew
  post $verdict
done
post accept
