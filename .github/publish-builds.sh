#!/usr/bin/env bash
# publish-builds.sh DIR pushes the image to GitHub's registry, and creates the release on GitHub with
# the executable. It does nothing if that release exists.
set -euo pipefail
cd "$(dirname "$0")/.."
version=$(node --print 'require("./apps/cli/package.json").version')
release=@copse/cli@$version
if gh release view "$release" >/dev/null 2>&1; then exit 0; fi

docker load --input "$1/image.tar"
image=ghcr.io/${GITHUB_REPOSITORY,,}
echo "$GITHUB_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
for tag in "$version" latest; do
  docker tag copse "$image:$tag"
  docker push "$image:$tag"
done

mv "$1/executable/copse" "$1/copse-linux-x64"
gh release create "$release" --target "$GITHUB_SHA" --notes "See CHANGELOG.md." \
  "$1/copse-linux-x64" "$1/executable/copse-licenses.md"
