#!/usr/bin/env bash
# release.sh OUT [NAME...]: builds the nodes of earlier releases (default: all) from this repository's history into OUT/NAME, once.
# Without their commits (a shallow clone, a source archive) it warns, and their tests are skipped; with CI=true it fails.
set -uo pipefail
releases=(
  7cf9837=7cf9837b33bfe57af1d547c753944e232cb5c556
  0.1.0=4704f9f02f2c3bed55b41fb6c244cdd7a10da9c0
  0.2.0=0c10b54565f5c002a83b901f64a5d856764c83ee
  0.3.0=f48bf8ef36a8636d3d98b4eefbab38d6ce94df10
  0.4.0=71b49ba93d737bc3c19722c68a1d33f57f99f7a0
)
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
out=$1
shift
(($#)) || set -- "${releases[@]%=*}"

# build COMMIT FOLDER: the jar.
build() {
  if ! git -C "$root" cat-file -e "$1"; then
    echo "its commit is missing: run 'git fetch --unshallow' in a clone (Debian: sudo apt-get install git)"
    return 1
  fi
  git -C "$root" archive "$1" -- . ':!:*/src/test/*' | tar -x -C "$2" || return
  cd "$2" || return
  # Lint would triple the time, and an old lint fails on newer JDKs.
  sed -i.orig -e '/-Xplugin:ErrorProne/d' -e '/-Werror/d' pom.xml
  mvn -q -B -T1C -Dquick -Dmaven.test.skip=true -Dspotless.check.skip=true -Denforcer.skip=true package -pl server -am
}

failed=0
for name in "$@"; do
  folder=$out/$name
  commit=
  for release in "${releases[@]}"; do [[ $release != "$name"=* ]] || commit=${release#*=}; done
  [[ -n $commit ]] || { echo "$name is no release: ${releases[*]%=*}" >&2; exit 2; }
  [[ $(cat "$folder/.built" 2>/dev/null) == "$commit" ]] && continue
  rm -rf "${folder:?}"
  mkdir -p "$folder"
  if (build "$commit" "$folder") >"$folder/build.log" 2>&1; then
    echo "$commit" >"$folder/.built"
  else
    echo "cannot build release $name:" >&2
    tail -n 20 "$folder/build.log" >&2
    failed=1
  fi
done
[[ ${CI:-} != true ]] || exit $failed
