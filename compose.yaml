# A hub for a laptop: docker compose up
# Open http://localhost:7181. Programs connect to ws://localhost:7181, other services to ws://copse:7181.
services:
  copse:
    build:
      context: .
      dockerfile: apps/operations/container/Containerfile
    environment:
      # Whoever reaches the port may do anything, so it is published only on 127.0.0.1.
      COPSE_HUB_INSECURE: "true"
      # The name under which other services may use HTTP.
      COPSE_HUB_ORIGIN: http://copse:7181
      COPSE_HUB_FIRST_HISTORY: /config
    ports:
      - 127.0.0.1:7181:7181
    volumes:
      - copse:/data
    read_only: true
    stop_grace_period: 15s
volumes:
  copse:
