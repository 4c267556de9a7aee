# PROMETHEUS_URL=http://host.docker.internal:9090 docker compose up -d
# See docs/operate/containers.md.
name: panopticon
services:
  panopticon:
    image: panopticon
    pull_policy: never
    build:
      context: ../..
      dockerfile: samples/distribution/Dockerfile
      args: [BUILD_IMAGE, RUN_IMAGE]
    environment:
      PROMETHEUS_URL: ${PROMETHEUS_URL:?set it to the address of Prometheus, such as http://host.docker.internal:9090}
      ALERTMANAGER_URL: ${ALERTMANAGER_URL:-}
      EXTERNAL_URL: ${EXTERNAL_URL:-http://localhost:${PANOPTICON_PORT:-8080}}
    entrypoint: [sh, -c]
    command:
      - >-
        panopticon init --wait &&
        exec panopticon serve --host=0.0.0.0 --password-file=password --external-url="$$EXTERNAL_URL"
        --own-workload=${COMPOSE_PROJECT_NAME}/panopticon $${ALERTMANAGER_URL:+--alertmanager="$$ALERTMANAGER_URL"}
    ports: ["127.0.0.1:${PANOPTICON_PORT:-8080}:8080"]
    extra_hosts: ["host.docker.internal:host-gateway"]
    volumes: ["data:/var/lib/panopticon"]
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
volumes:
  data: {}
