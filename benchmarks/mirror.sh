#!/usr/bin/env bash
# Measures a link and a flow beside MirrorMaker 2, between two Ottla nodes. See results/mirror.md.
#   mirror.sh [--smoke] [--publish] [--only link,flow,mm2] [--label NAME] [--report-only]
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$HERE/kit/common.sh"
COMMAND="benchmarks/mirror.sh $*"
read_options link,flow,mm2 "$@"
. "$HERE/kit/results.sh"
. "$HERE/kit/rounds.sh"
MIRROR_LIB=$BENCH_HOME/lib/mirror-$TOOLS_VERSION
RECORDS=1220000 DURATION_S=8 LIMIT_S=100 # 0.25 GB of warm-up, then 1 GB
if $SMOKE; then RECORDS=200000 DURATION_S=2; fi
BROKERS=(east west)
declare -A PORT=([east]=20092 [west]=20093 [relay]=20094) HTTP_PORT=([east]=20292 [west]=20293)
WEST_URL=http://127.0.0.1:${HTTP_PORT[west]}

drive() { BENCH_PORT=${PORT[$1]} BENCH_HTTP_PORT=${HTTP_PORT[$1]} BENCH_RUN=mirror-$1 "$HERE/driver.sh" "${@:2}"; }

start_node() { # NAME [SETTING...]
  local limit=$((SECONDS + 60))
  broker_settings auto.create.topics.enable=false "${@:2}"
  drive "$1" start 1
  until curl -sf --noproxy '*' -m 5 -o /dev/null "http://127.0.0.1:${HTTP_PORT[$1]}/health/ready"; do
    ((SECONDS < limit)) || fail "node $1 is not ready after 60 s"
    sleep 0.1
  done
}

flow_settings() { # SOURCE TOPICS
  printf '%s\n' clusters=east,west "east.bootstrap.servers=$1" "west.bootstrap.servers=$(drive west bootstrap)" \
    'east->west.enabled=true' "east->west.topics=$2" tasks.max=2 emit.heartbeats.enabled=false sync.topic.acls.enabled=false \
    {,{checkpoints,heartbeats,offset-syncs}.topic.,{offset,status,config}.storage.}replication.factor=1
}

# prepare COPIER SOURCE_PORT TOPICS: starts an empty target, and sets START to the command that starts copying.
prepare() {
  local file=$RESULTS/mm2.properties source=127.0.0.1:$2 configs
  drive west wipe
  sync # Freeing the last copy's blocks must not disturb the next one.
  start_node west
  flow_settings "$source" "$3" >"$file"
  case $1 in
    link)
      printf -v configs '{"name":"%s","value":"%s"},' bootstrap.servers "$source" topics "$3" \
        schemas.sync.enable false acl.sync.enable false
      START=(curl -sS --fail-with-body --noproxy '*' -m 60 -H 'Content-Type: application/json' -d "{\"configs\":[${configs%,}]}"
        "$WEST_URL/kafka/v3/clusters/-/links?link_name=east")
      ;;
    flow) START=("$CHECKOUT/ottla" mirror run "$file") ;;
    mm2)
      echo west.plugin.discovery=service_load >>"$file" # Starts without scanning the class path.
      START=("$JAVA" -Xms256m -Xmx2g -XX:+UseG1GC -cp "$MIRROR_LIB/*" org.apache.kafka.connect.mirror.MirrorMaker "$file")
      ;;
  esac
}

step() { # STEP COPIER COMMAND...
  echo "== $1: $2" >&2
  OTTLA_BUILD=off program mirror.MirrorBench "$1" "$(target_of east)${SERVER_PID:+,$SERVER_PID}" "$RECORDS" \
    "$2=$(drive west bootstrap)=$(pids_of west)" "$DURATION_S" "$RESULTS/$1-$2.log" "${@:3}" |
    tee -a "$RESULTS/mirror-$2.raw.tsv" >&2 || mark_failed mirror "$2"
  cp "$BENCH_HOME/mirror-west/1/console.log" "$RESULTS/$1-$2-target.log"
}

measure() {
  local copier
  start_node east
  program mirror.MirrorBench fill "$(target_of east)" "$RECORDS"
  sync
  for copier in "${CHOSEN[@]}"; do
    prepare "$copier" "${PORT[east]}" "backlog,live-$copier"
    step near "$copier" "${START[@]}"
    [ "$copier" = link ] || continue
    prepare link "${PORT[east]}" wide
    "${START[@]}" >"$RESULTS/create-link.log" || fail "the link was refused; see $RESULTS/create-link.log"
    step failover link "$CHECKOUT/ottla" mirror link failover east --all --url "$WEST_URL"
  done
  drive west wipe
  drive east stop
  start_server mirror.Relay "${PORT[relay]}" "${PORT[east]}" 100
  start_node east "advertised.listeners=PLAINTEXT://127.0.0.1:${PORT[relay]}"
  for copier in "${CHOSEN[@]}"; do
    prepare "$copier" "${PORT[relay]}" backlog
    step far "$copier" "${START[@]}"
  done
  wipe_all
}

if $MEASURE; then
  begin_run
  if $PARTIAL || $SMOKE; then touch "$RESULTS/partial"; fi
  fetch_libs mirror "$MIRROR_LIB" "tools.version=$TOOLS_VERSION"
  drive east prepare 1
  record mirror measure
fi
report mirror
if $PUBLISH; then publish mirror; fi
require_success
