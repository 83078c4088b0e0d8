#!/usr/bin/env bash
# Plots how the costs of one Ottla node grow with partitions, connections, groups and record size.
#   growth.sh [--smoke] [--publish] [--only partitions,connections,groups,bytes] [--label NAME] [--report-only]
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$HERE/kit/common.sh"
COMMAND="benchmarks/growth.sh $*"
read_options partitions,connections,groups,bytes "$@"
. "$HERE/kit/results.sh"
. "$HERE/kit/rounds.sh"
BROKERS=(ottla)
declare -A SIZES=([partitions]="100 2000 20000" [connections]="10 100 1000 10000" [groups]="10 1000 10000"
  [bytes]="10 100 1024 32768 1048576")
declare -A METRICS=([partitions]="idle_cpu_pct,loaded_cpu_pct,rss_MiB,restart_ms" [connections]="idle_cpu_pct,loaded_cpu_pct,rss_MiB"
  [groups]="groups_settle_s,broker_cpu_s_per_minute,broker_rss_MiB" [bytes]="records_per_s,broker_cpu_s_per_GB,rss_MiB")
DURATION_S=3 HEARTBEAT_S=5 ROUNDS=3 WARM_UP=75 LIMIT_S=300
if $SMOKE; then
  SIZES=([partitions]="100 200" [connections]="10 100" [groups]="10 20" [bytes]="10 1048576")
  DURATION_S=1 ROUNDS=1 WARM_UP=0
fi

drive() { "$HERE/driver.sh" "${@:2}"; }

fresh_node() { wipe_all && start_broker ottla 1 "$@"; }

# Each function prints the metrics of one size.
point_partitions() {
  local begun
  fresh_node >&2 && program Growth partitions "$(target_of ottla)" "$1" "$DURATION_S" || return
  drive ottla kill 1
  drive ottla stop
  begun=$(date +%s%3N)
  drive ottla start 1 && program Scale "$(drive ottla bootstrap)" "$(pids_of ottla)" serving "$1" >&2 || return
  printf 'restart_ms\t%s\n' $(($(date +%s%3N) - begun))
}

point_connections() { program Growth connections "$(target_of ottla)" "$1" "$DURATION_S"; }

point_groups() {
  fresh_node "group.consumer.heartbeat.interval.ms=${HEARTBEAT_S}000" >&2 &&
    program GroupLoad "$(drive ottla bootstrap)" "$(pids_of ottla)" "$1" 1 "$HEARTBEAT_S"
}

measure() { # AXIS
  local size part=growth-$1
  if [ "$1" = bytes ]; then
    fresh_node message.max.bytes=2097152
    program warm.Comparison "$RESULTS/$part" "bytes-${SIZES[bytes]// /,bytes-}" "$ROUNDS" 800 "$WARM_UP" "$(target_of ottla)" ||
      mark_failed "$part" ottla
  else
    [ "$1" != connections ] || fresh_node
    for size in ${SIZES[$1]}; do
      "point_$1" "$size" | sed "s/^/ottla\t$1-$size\t1\t/" | tee -a "$RESULTS/$part-ottla.raw.tsv" >&2 || mark_failed "$part" ottla
    done
  fi
  wipe_all
  {
    printf '![Growth with %s](%s.svg)\n\n' "$1" "$part"
    "$HERE/kit/summary.sh" "$RESULTS/$part-ottla.raw.tsv" |
      awk -v axis="$1" -v metrics="${METRICS[$1]}" -v svg="$RESULTS/$part.svg" -f "$HERE/kit/growth.awk"
  } >"$RESULTS/$part.md"
}

if $MEASURE; then
  $SMOKE || (($(ulimit -Hn) >= 12000)) || fail "10,000 connections need 12,000 open files; raise 'ulimit -Hn'"
  begin_run
  if $SMOKE; then touch "$RESULTS/partial"; fi
  for axis in "${CHOSEN[@]}"; do record "growth-$axis" measure "$axis"; done
fi
report "${CHOSEN[@]/#/growth-}"
if $PUBLISH; then publish "${CHOSEN[@]/#/growth-}"; fi
require_success
