# shellcheck shell=bash
# Records how and on what machine a part was measured, and publishes its tables. The caller sets RESULTS and COMMAND.
PUBLISH_NOISE_MAX=10

# page_of PART: the file that has the part's markers. The manual holds the parts that `make bench` checks.
page_of() { grep -lx "<!-- begin $1 -->" "$CHECKOUT"/benchmarks/results/*.md || echo "$CHECKOUT/docs/performance.md"; }

# idle_noise SECONDS: percent of the machine that is busy or taken by the hypervisor while the benchmark does nothing.
idle_noise() {
  { head -1 /proc/stat; sleep "$1"; head -1 /proc/stat; } |
    awk '{busy = $2 + $3 + $4 + $7 + $8 + $9 - busy; idle = $5 + $6 - idle} END {printf "%.1f\n", 100 * busy / (busy + idle)}'
}

# await_quiet LIMIT_S: waits until the machine is nearly idle.
await_quiet() {
  local noise deadline=$((SECONDS + $1))
  while ((SECONDS < deadline)); do
    noise=$(idle_noise 0.5)
    ((${noise%.*} >= PUBLISH_NOISE_MAX)) || break
  done
}

java_version() { "$JAVA" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p'; }

machine() {
  echo "$(nproc) cores ($(sed -n '/^model name/{s/.*: //p;q}' /proc/cpuinfo))," \
    "$(awk '/^MemTotal/ {printf "%.0f", $2 / 1048576}' /proc/meminfo) GiB, Linux," \
    "Java $(java_version)"
}

probe_noise() { printf 'machine\tidle\t0\tothers_pct\t%s\n' "$(idle_noise 1)" >>"$RESULTS/$1-machine.raw.tsv"; }

# record PART COMMAND...: runs the command between two noise probes. PART.about exists only if it succeeded.
record() {
  local begun=$SECONDS variables
  variables=$(env | sed -nE "s/^(OTTLA_[A-Z_]*OPTS|KAFKA_VERSION|BENCH_HEAP_OPTS|SAMPLE_MS|GROUP_[A-Z_]+|OPEN_LOOP_RATE)=(.*)/\1='\2' /p" | tr -d '\n')
  rm -f "$RESULTS/$1.about"
  probe_noise "$1"
  "${@:2}"
  probe_noise "$1"
  echo "\`$variables$COMMAND\`, $(date +%F), $((SECONDS - begun)) s. $(machine). Noise: $(noise_of "$1") %." >"$RESULTS/$1.about"
}

mark_failed() { # PART BROKER
  echo "${0##*/}: a run of $2 failed; its rows are missing" >&2
  printf '%s\trun\t0\tfailed:run\t1\n' "$2" >>"$RESULTS/$1-$2.raw.tsv"
}

require_success() { ! grep -q 'failed:' "$RESULTS"/*.raw.tsv || fail "a workload failed; see $RESULTS"; }

# noise_of PART: the highest median of others_pct over all brokers and workloads.
noise_of() {
  "$BENCH_DIR/summary.sh" "$RESULTS/$1"-*.raw.tsv | awk '$3 == "others_pct" && $4 > most {most = $4} END {printf "%.1f\n", most}'
}

# objection PART: prints why the part must not be published, or nothing.
objection() {
  if [ -e "$RESULTS/partial" ]; then
    echo "the run used --smoke or a subset of the workloads; run it in full"
  elif [[ ! -f $RESULTS/$1.about || ! -f $RESULTS/$1.md ]] || grep -q 'failed:' "$RESULTS/$1"-*.raw.tsv; then
    echo "a workload failed or did not run; run it again with a new label"
  elif awk -v noise="$(noise_of "$1")" -v most="$PUBLISH_NOISE_MAX" 'BEGIN {exit !(noise > most)}'; then
    echo "other work took $(noise_of "$1") % of the machine (limit: $PUBLISH_NOISE_MAX %); run it again on a quiet machine"
  elif [ "$(grep -cxE "<!-- (begin|end) $1 -->" "$(page_of "$1")")" != 2 ]; then
    echo "$(page_of "$1") lacks its begin or end marker; restore them"
  fi
}

section() { # PART
  local cold repeated notes
  cold=$(awk '$4 == "warmed_up" && $5 == 0 {printf "%s%s (%s)", n++ ? ", " : "", $2, $1}' "$RESULTS/$1"-*.raw.tsv)
  repeated=$(awk '$4 == "repeated" {count[$1]++} END {for (broker in count) print broker, count[broker]}' "$RESULTS/$1"-*.raw.tsv | sort | paste -sd,)
  cat "$RESULTS/$1.about"
  [ -z "$repeated" ] || printf '\nDisturbed samples that were repeated: %s.\n' "${repeated//,/, }"
  [ -z "$cold" ] || printf '\n**Not fully warm when the warm-up time ran out:** %s.\n' "$cold"
  echo
  cat "$RESULTS/$1.md"
  for notes in "$RESULTS/$1"-*.notes.md; do [ ! -f "$notes" ] || cat "$notes"; done
}

# report PART...: writes tables and plots into RESULTS and prints the tables.
report() {
  local part
  [ -d "$RESULTS" ] || fail "$RESULTS does not exist; name an earlier run with --label"
  program Report "$CHECKOUT/benchmarks/aims.tsv" "$RESULTS"
  for part in "$@"; do
    if [[ -f $RESULTS/$part.md && -f $RESULTS/$part.about ]]; then printf '## %s\n\n' "$part"; section "$part"; fi
  done | tee "$RESULTS/report.md"
}

# check_ratios PART...: fails if a ratio is more than a fifth worse than the published one, or if the run cannot tell.
check_ratios() {
  local part reason status=0
  for part in "$@"; do
    reason=$(objection "$part")
    if [ -n "$reason" ]; then
      echo "${0##*/}: '$part' cannot be checked: $reason" >&2
      status=1
    else
      awk -v part="$part" -f "$BENCH_DIR/regressions.awk" "$(page_of "$part")" "$RESULTS/$part.md" >&2 || status=1
    fi
  done
  return $status
}

# publish PART...: replaces the text between each part's markers. Fails if a part was refused.
publish() {
  local part reason status=0 page plots aims
  for part in "$@"; do
    page=$(page_of "$part") plots='' aims=''
    [[ $page != */docs/performance.md ]] || plots=performance/ aims='/^| aim |/,/^$/d' # The manual shows no aims.
    reason=$(objection "$part")
    if [ -n "$reason" ]; then
      echo "${0##*/}: '$part' is not published: $reason" >&2
      status=1
      continue
    fi
    {
      sed "/^<!-- begin $part -->/q" "$page"
      section "$part" | sed "s,($part.svg),($plots$part.svg),;$aims"
      sed -n "/^<!-- end $part -->/,\$p" "$page"
    } >"$page.new"
    mv "$page.new" "$page"
    [ ! -f "$RESULTS/$part.svg" ] || cp "$RESULTS/$part.svg" "${page%/*}/$plots"
    echo "${0##*/}: published '$part' in $page" >&2
  done
  return $status
}
