# Three members that form a cluster by themselves. resources/docs/guides/containers.md explains how to use this file.
name: kapacitor

x-member: &member
  build:
    context: ../..
    dockerfile: resources/server/Containerfile
  restart: unless-stopped
  stop_grace_period: 40s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']

x-environment: &environment
  KAPACITOR_RPC_JOIN_ADDRESSES: kapacitor-1:9091,kapacitor-2:9091,kapacitor-3:9091
  KAPACITOR_RPC_JOIN_SECRET: ${JOIN_SECRET:?set JOIN_SECRET to a random text}
  # To a container, the host is another computer. The ports below are published only on 127.0.0.1.
  # Delete this line, and add users, before you publish them on another address.
  KAPACITOR_HTTP_ALLOW_WITHOUT_LOGIN: 'true'
  KAPACITOR_INFLUXDB_0_URLS_0: ${INFLUXDB_URL:-http://influxdb:8086}

x-scripts: &scripts ${LOAD_DIR:?set LOAD_DIR to a folder with tasks/ and handlers/}:/etc/kapacitor/load:ro

services:
  kapacitor-1:
    <<: *member
    hostname: kapacitor-1
    environment:
      <<: *environment
      KAPACITOR_HOSTNAME: kapacitor-1
    ports: ['127.0.0.1:9092:9092']
    volumes: [*scripts, 'data-1:/var/lib/kapacitor']

  kapacitor-2:
    <<: *member
    hostname: kapacitor-2
    environment:
      <<: *environment
      KAPACITOR_HOSTNAME: kapacitor-2
    ports: ['127.0.0.1:9192:9092']
    volumes: [*scripts, 'data-2:/var/lib/kapacitor']

  kapacitor-3:
    <<: *member
    hostname: kapacitor-3
    environment:
      <<: *environment
      KAPACITOR_HOSTNAME: kapacitor-3
    ports: ['127.0.0.1:9292:9092']
    volumes: [*scripts, 'data-3:/var/lib/kapacitor']

volumes:
  data-1:
  data-2:
  data-3:
