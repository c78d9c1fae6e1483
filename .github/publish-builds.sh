#!/usr/bin/env bash
# publish-builds.sh DIR pushes the images of build-image.sh to GitHub's registry, and creates the release
# on GitHub with the executable. It does nothing if that release exists.
set -euo pipefail
cd "$(dirname "$0")/.."
version=$(node --print 'require("./package.json").version')
release=v$version
if gh release view "$release" >/dev/null 2>&1; then exit 0; fi

image=ghcr.io/${GITHUB_REPOSITORY,,}
echo "$GITHUB_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
parts=()
for architecture in amd64 arm64; do
  part=$image:$version-$architecture
  docker load --input "$1/image-$architecture.tar"
  docker tag "copse:$architecture" "$part"
  docker push "$part"
  parts+=("$part")
done
# With these tags, each machine pulls the image of its own architecture.
docker buildx imagetools create --tag "$image:$version" --tag "$image:latest" "${parts[@]}"

mv "$1/executable/copse" "$1/copse-linux-x64"
gh release create "$release" --target "$GITHUB_SHA" --notes "See CHANGELOG.md." \
  "$1/copse-linux-x64" "$1/executable/copse-licenses.md"
