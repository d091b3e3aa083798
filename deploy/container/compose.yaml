# Runs three brokers on one host, for evaluation. Kafka clients on the host connect to 127.0.0.1:19092.
name: flotilla

x-broker: &broker
  image: flotilla
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 30s

x-settings: &settings
  FLOTILLA_CLUSTER_SEEDS: 1@broker-1:9094,2@broker-2:9094,3@broker-3:9094
  # Anyone who can reach a broker can read, write and delete everything. See deploy/docs/containers.md to secure the cluster.
  FLOTILLA_SECURITY: "off"

services:
  broker-1:
    <<: *broker
    build:
      context: ../target
      dockerfile: ../container/Dockerfile
    hostname: broker-1
    environment:
      <<: *settings
      FLOTILLA_NODE_ID: "1"
      FLOTILLA_ADVERTISED_LISTENERS: KAFKA://127.0.0.1:19092,GRPC://broker-1:9094,INTERNAL://broker-1:9095
    ports: ["127.0.0.1:19092:9092"]
    volumes: ["broker-1:/var/lib/flotilla"]

  broker-2:
    <<: *broker
    hostname: broker-2
    environment:
      <<: *settings
      FLOTILLA_NODE_ID: "2"
      FLOTILLA_ADVERTISED_LISTENERS: KAFKA://127.0.0.1:29092,GRPC://broker-2:9094,INTERNAL://broker-2:9095
    ports: ["127.0.0.1:29092:9092"]
    volumes: ["broker-2:/var/lib/flotilla"]

  broker-3:
    <<: *broker
    hostname: broker-3
    environment:
      <<: *settings
      FLOTILLA_NODE_ID: "3"
      FLOTILLA_ADVERTISED_LISTENERS: KAFKA://127.0.0.1:39092,GRPC://broker-3:9094,INTERNAL://broker-3:9095
    ports: ["127.0.0.1:39092:9092"]
    volumes: ["broker-3:/var/lib/flotilla"]

volumes:
  broker-1:
  broker-2:
  broker-3:
