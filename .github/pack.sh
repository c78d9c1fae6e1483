#!/usr/bin/env bash
# pack.sh DIR packs a release. npm's provenance demands that the package says which repository it
# comes from; that is known here, so a fork need not change anything.
set -euo pipefail
cd "$(dirname "$0")/.."
npm pkg set repository.type=git "repository.url=git+https://github.com/$GITHUB_REPOSITORY.git"
node scripts/publish.js --pack "$1"
