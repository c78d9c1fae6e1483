#!/usr/bin/env bash
# build-image.sh ARCHITECTURE DIR builds the image on a machine of that architecture. It saves the image
# in DIR only if a container of it becomes healthy and stores a write.
set -euo pipefail
cd "$(dirname "$0")/.."
image=copse:$1
version=$(node --print 'require("./package.json").version')
docker build --file apps/operations/container/Containerfile --platform "linux/$1" --tag "$image" \
  --label "org.opencontainers.image.source=https://github.com/$GITHUB_REPOSITORY" \
  --label "org.opencontainers.image.version=$version" .

container=$(docker run --detach --read-only "$image")
trap 'docker logs "$container"; docker rm --force --volumes "$container"' EXIT
state() { docker inspect --format '{{.State.Status}} {{.State.Health.Status}}' "$container"; }
# The image's HEALTHCHECK limits this wait.
while [ "$(state)" = "running starting" ]; do sleep 1; done
[ "$(state)" = "running healthy" ] || { echo "The container is not healthy: $(state)"; exit 1; }
docker exec "$container" copse create /checked 1
[ "$(docker exec "$container" copse get /checked)" = 1 ]

mkdir -p "$2"
docker save --output "$2/image-$1.tar" "$image"
