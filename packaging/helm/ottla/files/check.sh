#!/usr/bin/env bash
# Checks the settings of a node that would start with the given arguments, and starts none.
set -euo pipefail

exec bash "${0%/*}/start.sh" "$@" --check
