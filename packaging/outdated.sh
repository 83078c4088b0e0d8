#!/usr/bin/env bash
# Lists each library and plugin of the build that has a newer stable version, once. It changes nothing.
set -euo pipefail
cd "$(dirname "$0")/.."

report=$(mvn -B -Poutdated,jazzer,coverage,sources) || { grep -F '[ERROR]' <<<"$report" >&2; exit 1; }
# A plugin has a line for each version of Maven; the last is the newest.
awk '$(NF > 1 ? NF - 1 : 1) == "->" { newest[sprintf("%-58s %s", $2, $(NF - 2))] = $NF }
  END { for (used in newest) printf "%-72s -> %s\n", used, newest[used] }' <<<"$report" | sort
