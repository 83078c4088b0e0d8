#!/usr/bin/env bash
# read-zone.sh ACCOUNT_FOLDER FILE: writes the zone of the machine NODE_NAME into FILE. A machine without a zone leaves it empty.
set -euo pipefail

node=$(bash "${0%/*}/api.sh" "$1" "/api/v1/nodes/$NODE_NAME" --fail)

label='"topology\.kubernetes\.io/zone": ?"([^"]*)"'
if [[ $node =~ $label ]]; then echo "${BASH_REMATCH[1]}"; fi >"$2"
