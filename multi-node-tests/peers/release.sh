#!/usr/bin/env bash
# release.sh OUT [NAME...]: builds earlier releases (default: all) from this repository's history into OUT/NAME, once.
# Without their commits (a shallow clone, a source archive) it warns, and their tests are skipped; with CI=true it fails.
set -uo pipefail
commits=(7cf9837b33bfe57af1d547c753944e232cb5c556 4704f9f02f2c3bed55b41fb6c244cdd7a10da9c0 0c10b54565f5c002a83b901f64a5d856764c83ee)
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
out=$1
shift
(($#)) || set -- 7cf9837 4704f9f0 0c10b545

# build COMMIT FOLDER: the jar, and the classes of the libraries.
build() {
  if ! git -C "$root" cat-file -e "$1"; then
    echo "its commit is missing: run 'git fetch --unshallow' in a clone (Debian: sudo apt-get install git)"
    return 1
  fi
  git -C "$root" archive "$1" | tar -x -C "$2" || return
  cd "$2" || return
  # Lint and tests would triple the time, and an old lint fails on newer JDKs. No test needs the node inside testkit's jar.
  sed -i.orig -e '/-Xplugin:ErrorProne/d' -e '/-Werror/d' pom.xml
  rm -rf ./*/src/test
  mvn -q -B -T2 -Dquick -Dmaven.test.skip=true -Dspotless.check.skip=true -Dmdep.skip=true package -pl server,serdes,testkit -am
}

failed=0
for name in "$@"; do
  folder=$out/$name
  commit=$(printf '%s\n' "${commits[@]}" | grep "^$name") || { echo "$name is no release: ${commits[*]}" >&2; exit 2; }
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
