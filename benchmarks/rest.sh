#!/usr/bin/env bash
# Measures the REST proxy beside Kafka's Java clients, schema lookups on one node, the memory of idle streams, and schema
# registrations on three nodes. Needs python3 and an idle machine.
#   rest.sh [--parts records,lookups,idle,registry] [--rounds 3] [--records 200000] [--warm-up 50] [--label NAME] [--publish]
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$HERE/kit/common.sh"
COMMAND="benchmarks/rest.sh $*"
ALL_PARTS=records,lookups,idle,registry
PARTS=$ALL_PARTS ROUNDS=3 WARM_UP=50 RECORDS=200000 PUBLISH=false
LABEL=rest-$(date +%Y%m%d-%H%M%S)
while [ $# -gt 0 ]; do [[ $1 = --publish || $# -ge 2 ]] || usage; case $1 in
  --parts) PARTS=$2; shift 2;; --rounds) ROUNDS=$2; shift 2;; --records) RECORDS=$2; shift 2;;
  --warm-up) WARM_UP=$2; shift 2;; --label) LABEL=$2; shift 2;; --publish) PUBLISH=true; shift;;
  *) usage;; esac; done
for part in ${PARTS//,/ }; do [[ ,$ALL_PARTS, == *,"$part",* ]] || fail "unknown part '$part'; use $ALL_PARTS"; done
require_positive "$ROUNDS" "$RECORDS" "$WARM_UP"
RESULTS=$BENCH_HOME/results/$LABEL
HTTP_PORT=${BENCH_HTTP_PORT:-20292}
. "$HERE/kit/results.sh"
. "$HERE/kit/rounds.sh"
BROKERS=(ottla)
NODES=0

drive() { BENCH_HTTP_PORT=$HTTP_PORT "$HERE/driver.sh" "${@:2}"; }

fresh_nodes() { # N
  local k deadline=$((SECONDS + 180))
  NODES=$1
  wipe_all
  drive ottla prepare "$NODES"
  drive ottla start "$NODES"
  for ((k = 0; k < NODES; k++)); do
    until curl -sf -m 10 -o /dev/null "http://127.0.0.1:$((HTTP_PORT + k))/health/ready"; do
      [[ ,$(pids_of ottla), != *,0,* && $SECONDS -lt $deadline ]] || fail_node "$BENCH_HOME/ottla" $((k + 1)) "is not ready" console.log
      sleep 0.2
    done
  done
}

http() { local k list=; for ((k = 0; k < $1; k++)); do list+=${list:+,}http://127.0.0.1:$((HTTP_PORT + k)); done; echo "$list"; }

bench() { # ARGUMENT...: sorts the rows by product
  "$JAVA" -Xmx1g -cp "$JAR:$CLASSES" io.ottla.benchmarks.rest.RestBench "$@" >"$RESULTS/rows.tsv"
  grep '^ottla' "$RESULTS/rows.tsv" >>"$RESULTS/rest-ottla.raw.tsv"
  grep '^kafka' "$RESULTS/rows.tsv" >>"$RESULTS/rest-kafka.raw.tsv" || true
  rm "$RESULTS/rows.tsv"
}

measure() {
  for part in ${PARTS//,/ }; do
    echo "== $part" >&2
    case $part in
      records)
        fresh_nodes 1
        bench records "$ROUNDS" "$(http 1)" "$(target_of ottla)" "$RECORDS" "$WARM_UP" ;;
      lookups)
        [ "$NODES" = 1 ] || fresh_nodes 1
        python3 -B "$HERE/kit/lookups.py" "$RESULTS/rest" "$ROUNDS" "$WARM_UP" "$HTTP_PORT" "$(pids_of ottla)" ;;
      idle)
        fresh_nodes 1
        bench idle 1 "$(http 1)" "$(pids_of ottla)" 1000 ;;
      registry)
        fresh_nodes 3
        bench registry "$ROUNDS" "$(http 3)" 100 ;;
    esac
  done
  wipe_all
}

begin_run
broker_settings log.segment.delete.delay.ms=100
[ "$PARTS" = "$ALL_PARTS" ] || touch "$RESULTS/partial"
record rest measure
report rest
if $PUBLISH; then publish rest; fi
