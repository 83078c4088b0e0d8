#!/usr/bin/env bash
# preview.sh LAUNCHER BOOTSTRAP URL FOLDER: a user's script written for the preview of 0.1.0. Every later version prints the same.
set -euo pipefail
launcher=$1 bootstrap=$2 url=$3
cd "$4"
ottla() { "$launcher" "$@" --bootstrap "$bootstrap"; }
call() { curl -sS -w ' %{http_code}\n' "$url$1" "${@:2}"; }
status() { call "$@" -o /dev/null; }
json='Content-Type: application/json'
v2='Content-Type: application/vnd.kafka.json.v2+json'

ottla topic create orders --partitions 1 --config retention.ms=86400000
printf 'alice:1 tea\nbob:2 coffee\n' | ottla produce orders --key-separator : --header shop=prague
ottla tail orders --from beginning --keys --headers
ottla topic list --json | sed 's/"topicId".*/"topicId"/'
ottla topic describe missing || echo "exit $?"

echo '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}' >order.avsc
"$launcher" schema register orders-value order.avsc --registry "$url"
call /subjects
call /subjects/orders-value/versions/1/schema
call /config/orders-value -X PUT -H "$json" -d '{"compatibility":"FULL"}'
call /compatibility/subjects/orders-value/versions/latest -H "$json" -d '{"schema":"\"int\""}'
status /subjects/missing/versions

cluster=/v3/clusters/$(curl -sS "$url/v3/clusters" | sed 's/.*"cluster_id":"\([^"]*\)".*/\1/')
status "$cluster/topics" -H "$json" -d '{"topic_name":"teas"}'
status "$cluster/topics/teas/records" -H "$json" -d '{"value":{"type":"JSON","data":{"tea":1}}}'
call /topics/teas -H "$v2" -d '{"records":[{"key":"k","value":{"tea":2}}]}'
call /topics/teas/partitions/0/offsets
call "$cluster/topics/teas/records?from=beginning&live=false" | grep -o '"offset":[0-9]*'
member=$cluster/consumer-groups/readers/members
status "$member" -H "$json" -d '{"member_name":"me","topics":["teas"]}'
call "$member/me/records?timeout_ms=30000" | grep -o '"offset":[0-9]*'
status "$member/me/offsets" -X POST
status "$member/me" -X DELETE
ottla group describe readers --json | grep -o '"lag" *: *[0-9]*'
for path in /health/live /health/ready /metrics /openapi.json; do status $path; done
