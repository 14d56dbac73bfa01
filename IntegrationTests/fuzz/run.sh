#!/usr/bin/env bash
# Runs libFuzzer on the parsers. A crash, a broken property or an input that takes over 10 s fails the run.
# Usage: [FUZZ_SECONDS=60] run.sh [json|cron|dates|patterns|prompts|har]…   (by default all)
#
# The modules are compiled with plain swiftc into .build-fuzz, so the package has no fuzz targets to build or link.
# Each line of seeds/NAME.txt is a starting input. To repeat a failure: .build-fuzz/fuzz-NAME FILE
set -euo pipefail
cd "$(dirname "$0")/../.."
out=.build-fuzz
mkdir -p $out
flags=(
    -swift-version 6 -package-name fuzz -parse-as-library -whole-module-optimization -sanitize=fuzzer -I $out
    -enable-upcoming-feature InternalImportsByDefault
)
for map in Sources/*/module.modulemap; do flags+=(-I "${map%/*}"); done
echo "module CScheduler0Zones { umbrella \"$PWD/Sources/CScheduler0Zones/include\" }" >$out/module.modulemap
clang -c -fPIC -I Sources/CScheduler0Zones/include Sources/CScheduler0Zones/zones.c -o $out/zones.o
objects=($out/zones.o)

# Compiles the modules of this package that the files under PATH import, dependencies first.
compile_imports() { # PATH
    local module sources file
    for module in $(grep -rhE '^([a-z]+ )?import ' "$1" | awk '{ print $NF }' | sort -u); do
        [[ -d Sources/$module && $module != CScheduler0* && ${objects[*]-} != *"/$module.o"* ]] || continue
        compile_imports "Sources/$module"
        objects+=("$out/$module.o")
        if [ -e "$out/$module.o" ] && [ -z "$(find Sources -newer "$out/$module.o")" ]; then continue; fi
        sources=()
        while read -r file; do sources+=("$file"); done < <(find "Sources/$module" -name '*.swift')
        swiftc "${flags[@]}" -module-name "$module" -emit-module-path "$out/$module.swiftmodule" \
            -c "${sources[@]}" -o "$out/$module.o"
    done
}

[ $# -gt 0 ] || set -- json cron dates patterns prompts har
status=0
for name in "$@"; do
    [ -e "IntegrationTests/fuzz/seeds/$name.txt" ] || { echo "unknown fuzz target $name: see IntegrationTests/fuzz/seeds" >&2 && exit 2; }
    compile_imports "IntegrationTests/fuzz/$name.swift"
    swiftc "${flags[@]}" -module-name Fuzz IntegrationTests/fuzz/{Entry,"$name"}.swift "${objects[@]}" -o "$out/fuzz-$name"
    corpus=$out/corpus/$name number=0
    mkdir -p "$corpus"
    while read -r line; do printf %s "$line" >"$corpus/seed-$((++number))"; done <"IntegrationTests/fuzz/seeds/$name.txt"
    if "$out/fuzz-$name" -max_total_time="${FUZZ_SECONDS:-60}" -timeout=10 -max_len=2048 \
        -artifact_prefix="$out/$name-" "$corpus" 2>"$out/$name.log"; then
        echo "$name: $(tail -1 "$out/$name.log")"
    else
        tail -40 "$out/$name.log"
        echo "$name: FAILED; the full log is $out/$name.log"
        status=1
    fi
done
exit $status
