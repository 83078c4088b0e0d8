#!/usr/bin/env bash
# release-0.1.0.sh LAUNCHER BOOTSTRAP URL FOLDER: a user's script for what 0.1.0 added. Every later version prints the
# same. The node has the link `east` and the connector `lines`; the script leaves it as it was.
set -euo pipefail
launcher=$1 bootstrap=$2 url=$3
cd "$4"
ottla() { "$launcher" "$@" --bootstrap "$bootstrap"; }
http() { "$launcher" "$@" --url "$url"; }
call() { curl -sS -w ' %{http_code}\n' "$url$1" "${@:2}"; }
status() { call "$@" -o /dev/null; }

echo only-for-this-script >bob.password
ottla user add bob --password-file bob.password
ottla user list --json
ottla user delete bob
ottla acl add --user bob --topic orders --group billing --consumer
ottla acl delete --user bob --topic orders --group billing --consumer
ottla quota set --user alice producer_byte_rate=1048576
ottla quota list --json

http mirror link pause east --all --dry-run
http connect list
call /connectors
call /connectors/lines/config | tr '{,}' '\n' | sort
status /connectors/missing

cluster=/v3/clusters/$(curl -sS "$url/v3/clusters" | sed 's/.*"cluster_id":"\([^"]*\)".*/\1/')
call "$cluster/links" | grep -o '"link_name":"[^"]*"'
call "$cluster/acls" | grep -o '"resource_name":"[^"]*"' | sort
for path in /streams/applications /health/stoppable; do status $path; done
