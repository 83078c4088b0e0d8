#!/usr/bin/env bash
# Compares variants of Ottla in alternation and prints a table.
#   variants.sh jit [NAME=OPTIONS...]   start time and warm produce CPU for values of OTTLA_JIT_OPTS; about 4 minutes
#   variants.sh start FOLDER            start time and memory beside another built checkout or distribution; about 1 minute
#   variants.sh failover FOLDER         how long a writer waits after a leader's kill -9, beside another build; 1 to 3 minutes a round
# Environment: ROUNDS, WARM_UP (seconds), BENCH_PORT, BENCH_AKKA_PORT.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$HERE/kit/common.sh"
COMMAND="benchmarks/variants.sh $*"
RESULTS=$BENCH_HOME/results/variants-$(date +%Y%m%d-%H%M%S)
BROKERS=()
declare -A SETTING PORT
. "$HERE/kit/results.sh"
. "$HERE/kit/rounds.sh"

add_variant() { # NAME VARIABLE=VALUE
  [[ $1 =~ ^[A-Za-z0-9_]+$ && -z ${PORT[$1]:-} ]] || fail "'$1' is no valid or no unique name; use NAME=OPTIONS"
  SETTING[$1]=$2
  PORT[$1]=$((${BENCH_PORT:-20092} + ${#BROKERS[@]}))
  BROKERS+=("$1")
}

drive() { env "${SETTING[$1]}" BENCH_PORT="${PORT[$1]}" BENCH_RUN="variant-$1" "$HERE/driver.sh" "${@:2}"; }

# thresholds FACTOR: a multiple of the JVM's default thresholds for the optimising compiler.
thresholds() {
  echo "-XX:Tier4InvocationThreshold=$((5000 * $1)) -XX:Tier4MinInvocationThreshold=$((600 * $1))" \
    "-XX:Tier4CompileThreshold=$((15000 * $1)) -XX:Tier4BackEdgeThreshold=$((40000 * $1))"
}

measure_start() { cold_rounds variants "${ROUNDS:-5}"; }
measure_jit() {
  cold_rounds variants "${ROUNDS:-3}"
  warm_rounds variants "${ROUNDS:-3}" 1 produce-1KiB "${WARM_UP:-120}"
}

# kill_leader NAME ROUND VICTIM: one w9-kill, with the leader on the controller's node or on another. The node is started again.
kill_leader() {
  local driver
  driver=$(printf '%q ' env "${SETTING[$1]}" BENCH_PORT="${PORT[$1]}" BENCH_RUN="variant-$1" "$HERE/driver.sh")
  program kit.BenchTool failover --bootstrap "$(drive "$1" bootstrap)" --topic "kill-$3" --rf 3 --min-isr 2 --victim "$3" \
    --fault-at 5 --kill-cmd "$driver kill" --restart-cmd "$driver start 3" |
    sed "s/^/$1\tkill-$3\t$2\t/" >>"$RESULTS/variants-$1.raw.tsv"
}

# Each round has new clusters, one at a time.
measure_failover() {
  local round name
  for ((round = 1; round <= ${ROUNDS:-5}; round++)); do
    for name in $(in_turn "$round"); do
      start_broker "$name" 3
      kill_leader "$name" "$round" other
      kill_leader "$name" "$round" controller
      drive "$name" wipe
    done
  done
}

# The medians of the longest wait, as a ratio.
gap_ratios() {
  "$HERE/kit/summary.sh" "$RESULTS/all.raw.tsv" | awk -F'\t' '
    $3 == "longest_ack_gap_ms" { gap[$1, $2] = $4; if ($1 == "this") workloads[++count] = $2 }
    END { print ""; for (i = 1; i <= count; i++) { w = workloads[i]
      printf "%s: writers wait %.0f ms with this build and %.0f ms with the other; ratio %.2f\n", w, gap["this", w], gap["other", w], gap["this", w] / gap["other", w] } }'
}

mode=${1:-}
case $mode in
  jit)
    shift
    [ $# -gt 0 ] || set -- c1=-XX:TieredStopAtLevel=1 jvm= "x3=$(thresholds 3)" "x10=$(thresholds 10)"
    for candidate in "$@"; do
      [[ $candidate == *=* ]] || usage
      add_variant "${candidate%%=*}" "OTTLA_JIT_OPTS=${candidate#*=}"
    done
    ;;
  start | failover)
    [ $# = 2 ] || usage
    [ -x "$2/ottla" ] || fail "$2/ottla does not exist; name a built checkout or an unpacked distribution"
    add_variant this "BENCH_LAUNCHER=$CHECKOUT/ottla"
    add_variant other "BENCH_LAUNCHER=$2/ottla"
    ;;
  *) usage ;;
esac

begin_run
record variants "measure_$mode"
for name in "${BROKERS[@]}"; do
  echo "- $name: ${SETTING[$name]}"
  cat "$RESULTS/variants-$name.raw.tsv" >>"$RESULTS/all.raw.tsv"
done
cat "$RESULTS/variants.about"
echo
"$HERE/kit/summary.sh" "$RESULTS/all.raw.tsv" | "$HERE/kit/table.sh"
[ "$mode" != failover ] || gap_ratios
