#!/usr/bin/env bash
# Measures Connect beside Kafka's distributed worker, with the same plugins and the same brokers. Needs a quiet machine.
#   connect.sh [--parts start,files,add,failover] [--products ottla,kafka] [--label NAME] [--publish]
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$HERE/kit/common.sh"
COMMAND="benchmarks/connect.sh${*:+ $*}"
PARTS=start,files,add,failover PRODUCTS=ottla,kafka PUBLISH=false PARTIAL=false
LABEL=connect-$(date +%Y%m%d-%H%M%S)
while [ $# -gt 0 ]; do case $1 in
  --parts) PARTS=$2 PARTIAL=true; shift 2;; --products) PRODUCTS=$2 PARTIAL=true; shift 2;;
  --label) LABEL=$2; shift 2;; --publish) PUBLISH=true; shift;;
  *) usage;; esac; done
[[ $PARTS, =~ ^((start|files|add|failover),)+$ && $PRODUCTS, =~ ^((ottla|kafka),)+$ ]] || usage
RESULTS=$BENCH_HOME/results/$LABEL
. "$HERE/kit/results.sh"
PEERS=$CHECKOUT/multi-node-tests/target/peers
PLUGINS=$BENCH_HOME/connect-plugins
WORK=$BENCH_HOME/connect
DRIVER=$HERE/driver.sh
STRINGS=org.apache.kafka.connect.storage.StringConverter
export BENCH_HTTP_PORT=${BENCH_HTTP_PORT:-20292} BENCH_EXTRA_PROPS=$WORK/node.properties
kafka_workers=()

# The two plugins in `used` move data. The ten in `others` are only listed.
install_plugins() {
  local name
  "$CHECKOUT/multi-node-tests/peers/resolve.sh" "$PEERS"
  mkdir -p "$PLUGINS"/{used/{file,clock},others}
  for name in {postgres,jdbc,mysql,sqlserver,mongodb}:3.3.1 postgres:3.7.1; do
    [ -d "$PLUGINS/others/${name/:/-}" ] ||
      (cd "$PLUGINS" && mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack "-Dproject.basedir=$PLUGINS" \
        "-Dartifact=io.debezium:debezium-connector-$name.Final:tar.gz:plugin" "-DoutputDirectory=$PLUGINS/others/${name/:/-}")
  done
  cp -ru "$PEERS"/{mongodb,iceberg,kafka-connect/connect-{json,transforms}-*.jar} "$PLUGINS/others"
  cp "$PEERS"/kafka-connect/connect-file-*.jar "$PLUGINS/used/file"
  (cd "$CLASSES" && "${JAVA%java}jar" cf "$PLUGINS/used/clock/clock.jar" io/ottla/benchmarks/connect/ClockSource*)
}

# The node's worker processes are its children.
ottla_workers() { local pid; for pid in $("$DRIVER" pids); do [ "$pid" = 0 ] || pgrep -P "$pid" || true; done; }

wipe() {
  local pid
  for pid in "${kafka_workers[@]}" $(ottla_workers); do kill -KILL "$pid" 2>/dev/null || true; done
  kafka_workers=()
  "$DRIVER" wipe
  rm -rf "$WORK"
}

port() { if [ "$product" = ottla ]; then echo $((BENCH_HTTP_PORT + $1 - 1)); else echo $((BENCH_HTTP_PORT + $1 + 9)); fi; }

await_http() { # PORT PATH
  local limit=$((SECONDS + 120))
  until (: <>"/dev/tcp/127.0.0.1/$1") 2>/dev/null && curl -sf -m 60 -o "$WORK/response" "http://127.0.0.1:$1$2"; do
    ((SECONDS < limit)) || fail "port $1 does not serve $2"
    sleep 0.03
  done
}

launch_kafka_worker() { # K NODES SETTING...
  local store jars
  {
    printf '%s\n' "${@:3}" group.id=connect "listeners=http://127.0.0.1:$(port "$1")" "bootstrap.servers=$("$DRIVER" bootstrap)"
    for store in config offset status; do printf '%s\n' "$store.storage.topic=$store" "$store.storage.replication.factor=$2"; done
  } >"$WORK/worker-$1.properties"
  jars=$(find "$PEERS/kafka-connect" -name '*.jar' ! -name 'connect-file-*' | paste -sd:)
  # Heap and collector as in Kafka's start scripts; log level as in Ottla's worker.
  "$JAVA" -Xms256M -Xmx2G -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$jars" org.apache.kafka.connect.cli.ConnectDistributed \
    "$WORK/worker-$1.properties" >"$RESULTS/kafka-worker-$1.log" 2>&1 &
  kafka_workers+=($!)
  disown
}

# fresh NODES PLUGIN_PATH: starts a cluster and sets start_ms. Ottla's time includes its broker; Kafka's worker finds one running.
fresh() {
  local k begun settings=("plugin.path=$2" "key.converter=$STRINGS" "value.converter=$STRINGS")
  wipe
  mkdir -p "$WORK"
  printf '%s\n' "default.replication.factor=$1" >"$BENCH_EXTRA_PROPS"
  [ "$product" = kafka ] || printf 'ottla.connect.%s\n' "${settings[@]}" >>"$BENCH_EXTRA_PROPS"
  "$DRIVER" prepare "$1"
  begun=$(date +%s%3N)
  "$DRIVER" start "$1" --no-wait
  for ((k = 0; k < $1; k++)); do await_http $((BENCH_HTTP_PORT + k)) /health/ready; done
  if [ "$product" = kafka ]; then
    begun=$(date +%s%3N)
    for ((k = 1; k <= $1; k++)); do launch_kafka_worker $k "$1" "${settings[@]}"; done
  fi
  for ((k = 1; k <= $1; k++)); do await_http "$(port $k)" /connector-plugins; done
  start_ms=$(($(date +%s%3N) - begun))
}

bench() { # PART K ARGUMENT...: calls the REST API of node or worker K
  "$JAVA" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$JAR:$CLASSES" io.ottla.benchmarks.connect.ConnectBench \
    "$product" "$1" "127.0.0.1:$(port "$2")" "$WORK" "${@:3}"
}

wanted() { [[ ,$PARTS, = *,$1,* ]]; }

measure_product() {
  if wanted start || wanted files || wanted add; then
    fresh 1 "$PLUGINS/used,$PLUGINS/others"
    printf '%s\tstart\t1\t%s\t%s\n' "$product" ms "$start_ms" "$product" connectors_listed \
      "$(grep -o '"class": *"[^"]*"' "$WORK/response" | grep -v Mirror | sort -u | wc -l)"
  fi
  if wanted files; then bench files 1 "$("$DRIVER" pids)" "${kafka_workers[@]}"; fi
  if wanted add; then bench add 1; fi
  if wanted add && [ "$product" = ottla ]; then bench memory 1 "$("$DRIVER" pids)"; fi
  # Kafka's tasks wait 5 minutes for a lost worker, so its fail-over is not run.
  if wanted failover && [ "$product" = ottla ]; then
    fresh 3 "$PLUGINS/used"
    bench failover 1 "$("$DRIVER" pids | sed -n 1p)"
  fi
}

measure() {
  for product in ${PRODUCTS//,/ }; do measure_product >"$RESULTS/connect-$product.raw.tsv"; done
  wipe
}

table() {
  echo '| part | metric | Ottla: median (range) | Kafka: median (range) | ratio |'
  echo '| --- | --- | ---: | ---: | ---: |'
  grep -hv ^machine "$RESULTS"/connect-*.raw.tsv | sort -k5,5g | awk '
    function median(p, k) { return value[p, k, int((count[p, k] + 1) / 2)] }
    function cell(p, k, n) { n = count[p, k]; return median(p, k) (n > 1 ? " (" value[p, k, 1] " to " value[p, k, n] ")" : "") }
    { key = $2 " | " $4; keys[key]; value[$1, key, ++count[$1, key]] = $5 }
    END { for (k in keys) {
      a = median("ottla", k); b = median("kafka", k)
      print "| " k " | " cell("ottla", k) " | " cell("kafka", k) " | " (a && b ? sprintf("%.2f", a / b) : "") " |" } }' | sort
}

require_build
mkdir -p "$RESULTS"
if $PARTIAL; then touch "$RESULTS/partial"; fi
install_plugins
trap wipe EXIT
record connect measure
table >"$RESULTS/connect.md"
section connect
if $PUBLISH; then publish connect; fi
