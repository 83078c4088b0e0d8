#!/usr/bin/env bash
# Measures Ottla beside Apache Kafka on this machine, in alternation. README.md describes parts and options.
#   compare.sh [--parts cold,warm,warm3,one,three,groups,groups3,failover,fsync,openloop,tls,acls,floor,cold3,idle,partitions]
#              [--publish] [--smoke] [--rounds 5] [--warm-up SECONDS] [--only WORKLOAD,...] [--scale 0.25] [--kills 10] [--pauses 3]
#              [--minutes 2] [--check] [--label NAME] [--report-only] [--other FOLDER]
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$HERE/kit/common.sh"
COMMAND="benchmarks/compare.sh $*"
ALL_PARTS=cold,warm,warm3,one,three,groups,groups3,failover,fsync,openloop,tls,acls,floor,cold3,idle,partitions
PARTS='' ONLY='' OTHER='' ROUNDS='' WARM_UP='' SCALE=0.25 KILLS=10 PAUSES=3 MINUTES=2 CHECK=false PUBLISH=false SMOKE=false MEASURE=true
LABEL=compare-$(date +%Y%m%d-%H%M%S)
while [ $# -gt 0 ]; do
  case $1 in
    --publish) PUBLISH=true; shift; continue ;;
    --check) CHECK=true; shift; continue ;;
    --report-only) MEASURE=false; shift; continue ;;
    --smoke) SMOKE=true PARTS=${PARTS:-cold,warm} ROUNDS=1 WARM_UP=1 SAMPLE_MS=400 MINUTES=0.05; shift; continue ;;
  esac
  [ $# -ge 2 ] || usage
  case $1 in
    --parts) PARTS=$2 ;; --only) ONLY=$2 ;; --rounds) ROUNDS=$2 ;; --warm-up) WARM_UP=$2 ;; --scale) SCALE=$2 ;;
    --kills) KILLS=$2 ;; --pauses) PAUSES=$2 ;; --minutes) MINUTES=$2 ;; --label) LABEL=$2 ;; --other) OTHER=$2 ;;
    *) usage ;;
  esac
  shift 2
done
FEW_ROUNDS=${ROUNDS:-3} ACL_ROUNDS=${ROUNDS:-8} ROUNDS=${ROUNDS:-5}
if [ -n "$OTHER" ]; then
  [ -x "$OTHER/ottla" ] || fail "$OTHER/ottla does not exist; name a built checkout or an unpacked distribution"
  COMMAND=${COMMAND/"--other $OTHER"/--other $(basename "$OTHER")} # The command is published.
fi
IFS=, read -ra parts <<<"${PARTS:-$ALL_PARTS}"
for name in "${parts[@]}"; do [[ ,$ALL_PARTS, == *,"$name",* ]] || fail "unknown part '$name'; use $ALL_PARTS"; done
require_positive "$ROUNDS" "${WARM_UP:-1}" "$KILLS" "$PAUSES"
[ -z "${BENCH_PORT:-}" ] || fail "both brokers run at once and cannot share BENCH_PORT; unset it"
RESULTS=$BENCH_HOME/results/$LABEL
BROKERS=(kafka ottla)
declare -A DRIVER=([kafka]=$HERE/kit/kafka.sh [ottla]=$HERE/driver.sh)
. "$HERE/kit/results.sh"
. "$HERE/kit/rounds.sh"
. "$HERE/kit/security.sh"

# From JDK 25 the launcher uses an ahead-of-time cache, so starts have their own tables.
if [[ $(java_version) == 25* ]]; then parts=("${parts[@]/#cold/jdk25-cold}"); fi

drive() {
  case $1 in
    kafka | ottla) "${DRIVER[$1]}" "${@:2}" ;;
    boringssl | acls) BENCH_PORT=20093 BENCH_RUN=second drive ottla "${@:2}" ;;
    jdk) BENCH_PORT=20094 BENCH_RUN=third drive ottla "${@:2}" ;;
    other) BENCH_PORT=20094 BENCH_RUN=third BENCH_LAUNCHER=$OTHER/ottla drive ottla "${@:2}" ;;
  esac
}

use_brokers() { BROKERS=("$@"); wipe_all; }

# chosen WORKLOADS: those that --only names.
chosen() {
  local workload list=
  for workload in ${1//,/ }; do
    case ",${ONLY:-$1}," in *,"$workload",*) list+=${list:+,}$workload ;; esac
  done
  echo "$list"
}

# measure PART BROKER NODES WORKLOADS [REPETITIONS [OPTION...]]: runs the kit, which starts the nodes.
measure() {
  "$HERE/kit/bench.sh" --driver "${DRIVER[$2]}" --nodes "$3" --label "$2" --reps "${5:-1}" --scale "$SCALE" \
    --only "$4" --out "$RESULTS/$1-$2.tsv" "${@:6}" || mark_failed "$1" "$2"
}

kit_rounds() { # PART NODES WORKLOADS
  local round broker workloads
  workloads=$(chosen "$3")
  [ -n "$workloads" ] || return 0
  for ((round = 1; round <= ROUNDS; round++)); do
    echo "== $1: round $round of $ROUNDS" >&2
    for broker in $(in_turn "$round"); do measure "$1" "$broker" "$2" "$workloads"; done
  done
}

warm() { # PART NODES WORKLOADS DEFAULT_WARM_UP_S
  [ -z "$(chosen "$3")" ] || warm_rounds "$1" "$ROUNDS" "$2" "$(chosen "$3")" "${WARM_UP:-$4}"
}

idle_groups() {
  local round broker
  [ -n "$(chosen groupload)" ] || return 0
  for ((round = 1; round <= ROUNDS; round++)); do
    for broker in $(in_turn "$round"); do
      drive "$broker" prepare 1
      drive "$broker" start 1
      program GroupLoad "$(drive "$broker" bootstrap)" "$(pids_of "$broker")" "${LOAD_GROUPS:-1000}" 5 "${LOAD_SECONDS:-60}" |
        sed "s/^/$broker\tgroupload\t$round\t/" >>"$RESULTS/groups-$broker.raw.tsv" || mark_failed groups "$broker"
      drive "$broker" wipe
    done
  done
}

# One cluster of each broker takes all faults. All replicas are in sync before each.
failover() {
  local broker fault victim
  local -A times=([kill]=$KILLS [pause]=$PAUSES)
  for broker in "${BROKERS[@]}"; do
    for fault in kill pause; do
      for victim in other controller; do
        echo "== failover: $broker, $fault; node of the leader: $victim" >&2
        FAILOVER_VICTIM=$victim measure failover "$broker" 3 "w9-$fault" "${times[$fault]}" --keep
      done
    done
    drive "$broker" wipe
  done
}

idle() { # NODES WORKLOAD
  local broker
  [ -n "$(chosen "$2")" ] || return 0
  for broker in "${BROKERS[@]}"; do
    drive "$broker" prepare "$1"
    time_start "$1" "$1" drive "$broker" >/dev/null || fail "$broker did not start"
  done
  python3 -B "$HERE/kit/idle.py" "$RESULTS/idle" "$2" "$FEW_ROUNDS" "${WARM_UP:-25}" "$(target_of kafka)" "$(target_of ottla)"
  wipe_all
}

# Round 0 is the warm-up.
partitions() {
  local round broker metrics
  for broker in "${BROKERS[@]}"; do start_broker "$broker" 1; done
  for ((round = 0; round <= FEW_ROUNDS; round++)); do
    for broker in $(in_turn "$round"); do
      ((round == 0)) || await_quiet 15 # The last round's logs are deleted in the background.
      metrics=$(LIMIT_S=180 program kit.BenchTool many --bootstrap "$(drive "$broker" bootstrap)" --topic "many$round" --records 0)
      ((round == 0)) || sed "s/^/$broker\tw7\t$round\t/" <<<"$metrics" | tee -a "$RESULTS/partitions-$broker.raw.tsv" >&2
    done
  done
  wipe_all
}

# Kafka runs first, because its maximum sets the rate of both.
open_loop() {
  local rate
  local -x OPEN_LOOP_MINUTES=$MINUTES OPEN_LOOP_WARM_UP_S=${WARM_UP:-30}
  broker_settings log.retention.check.interval.ms=5000 log.initial.task.delay.ms=100 # Retention bounds disk use.
  measure openloop kafka 1 w12
  rate=$(awk '$4 == "target_records_per_s" {rate = $5} END {print rate}' "$RESULTS/openloop-kafka.raw.tsv")
  [ -z "$rate" ] || OPEN_LOOP_RATE=$rate measure openloop ottla 1 w12
}

floor() {
  local port=20093 workloads
  workloads=$(chosen produce-1KiB,fetch)
  [ -n "$workloads" ] || return 0
  start_server warm.FloorServer "$port" "$BENCH_HOME/floor.data"
  start_broker ottla 1
  program warm.Comparison "$RESULTS/floor" "$workloads" "$FEW_ROUNDS" "$SAMPLE_MS" "${WARM_UP:-70}" \
    "$(target_of ottla)" "floor=127.0.0.1:$port=$SERVER_PID"
  wipe_all
}

run_part() {
  use_brokers kafka ottla
  broker_settings
  case $1 in
    cold | jdk25-cold) cold_rounds "$1" $((ROUNDS < 3 ? ROUNDS : 3)) produce-1KiB ;;
    cold3 | jdk25-cold3) COLD_NODES=3 cold_rounds "$1" $((ROUNDS < 3 ? ROUNDS : 3)) ;;
    warm) warm warm 1 produce-1KiB,produce-100B,fetch,end-to-end 400 ;;
    warm3) warm warm3 3 replicate-1KiB 240 ;;
    tls) tls_rounds "$(chosen produce-1KiB,fetch)" "$FEW_ROUNDS" "${WARM_UP:-110}" ;;
    acls) acl_rounds "$ACL_ROUNDS" "${WARM_UP:-35}" ;;
    one) program EchoFloor >"$RESULTS/echo.tsv"; kit_rounds one 1 w1,w5,w5b,w3,w4,w6us,w7,w8 ;;
    three) kit_rounds three 3 w2,w3,w6us,w8 ;;
    groups) kit_rounds groups 1 w10,w11; idle_groups ;;
    groups3) kit_rounds groups3 3 w11 ;;
    failover) failover ;;
    fsync) broker_settings log.flush.interval.messages=1; kit_rounds fsync 1 w1,w6us ;;
    openloop) open_loop ;;
    floor) floor ;;
    idle) idle 1 one-node; idle 3 three-nodes ;;
    partitions) partitions ;;
  esac
}

if $MEASURE; then
  begin_run
  if $SMOKE || [ -n "$ONLY" ]; then touch "$RESULTS/partial"; fi
  drive kafka setup
  drive ottla prepare 1
  echo "compare.sh: results go to $RESULTS; other work takes $(idle_noise 1) % of the machine now" >&2
  for name in "${parts[@]}"; do record "$name" run_part "$name"; done
fi
report "${parts[@]}"
if $CHECK; then check_ratios "${parts[@]}"; fi
if $PUBLISH; then publish "${parts[@]}"; fi
require_success
