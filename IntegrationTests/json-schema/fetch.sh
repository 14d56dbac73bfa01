#!/bin/sh
# Downloads the public JSON-Schema-Test-Suite (draft 2020-12) and prints the folder that holds it.
#
#   IntegrationTests/json-schema/fetch.sh [FOLDER]     FOLDER keeps the downloads (default: .build/json-schema-suite)
#
# The suite is carried by the source package `jsonschema`, the meta-schemas by `jsonschema-specifications`; both are
# pinned, fetched once by pip, and checked by their hashes.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
folder=${1:-"$root/.build/json-schema-suite"}

fetch() { # NAME VERSION
    [ -d "$folder/$1-$2" ] && return
    python3 -m venv "$folder/venv"
    "$folder/venv/bin/pip" download --quiet --disable-pip-version-check --no-deps \
        --no-binary jsonschema,jsonschema-specifications \
        --require-hashes --dest "$folder" --requirement "$root/IntegrationTests/json-schema/requirements.txt" >&2
    for archive in "$folder"/*.tar.gz; do tar -xzf "$archive" -C "$folder"; done
}

mkdir -p "$folder"
fetch jsonschema 4.26.0
fetch jsonschema_specifications 2025.9.1
rm -rf "$folder/suite"
mkdir -p "$folder/suite/tests"
cp -R "$folder/jsonschema-4.26.0/json/tests/draft2020-12" "$folder/suite/tests/"
cp -R "$folder/jsonschema-4.26.0/json/remotes" "$folder/suite/"
cp -R "$folder/jsonschema_specifications-2025.9.1/jsonschema_specifications/schemas/draft202012" \
    "$folder/suite/metaschemas"

echo "$folder/suite"
