#!/usr/bin/env bash
# Checks the settings of a node that would start with the given arguments, and starts none.
set -euo pipefail

if bash "${0%/*}/start.sh" "$@" --check; then exit 0; fi
help=$(ottla start --help)
[[ $help != *--check* ]] || exit 1
echo "this image is older than 0.3.0 and cannot check settings, so the upgrade goes on"
