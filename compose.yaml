# Three Redis nodes that vote, for an application on this machine that has spring-boot-docker-compose: docker compose up
# Two instances of the sample beside them: docker compose --profile instances up
# Two instances on MongoDB instead: docker compose up mongodb-instance-1 mongodb-instance-2
name: quorum-lock

x-node: &node
  image: redis:7.4-alpine
  # Evicting keys would forget locks; a log on disk keeps fencing tokens rising after a restart
  command: [redis-server, --appendonly, "yes", --maxmemory-policy, noeviction, --save, ""]
  labels:
    # By which Spring Boot finds the nodes; all of them together are the quorum
    org.springframework.boot.service-connection: lock
  ports: ["127.0.0.1::6379"]
  restart: unless-stopped
  healthcheck:
    # Without -e, the check would also succeed if the server answers with an error, as it does on a full disk
    test: [CMD, redis-cli, -e, ping]
    interval: 2s
    timeout: 1s
    retries: 15

x-instance: &instance
  # Built by: mvn -q -pl sample-app -am package spring-boot:build-image-no-fork -Pimage -DskipTests
  image: quorum-lock/sample:1.0.0-SNAPSHOT
  profiles: [instances]
  labels:
    org.springframework.boot.ignore: "true"
  depends_on:
    redis-1: { condition: service_healthy }
    redis-2: { condition: service_healthy }
    redis-3: { condition: service_healthy }

x-environment: &environment
  LOCK_NODES: redis://redis-1:6379,redis://redis-2:6379,redis://redis-3:6379
  # The sample listens on the loopback interface only, and lets anybody there move its roles
  SERVER_ADDRESS: 0.0.0.0
  MANAGEMENT_ENDPOINT_LEADERSHIP_ACCESS: read-only

x-mongodb-instance: &mongodb-instance
  <<: *instance
  profiles: [mongodb]
  depends_on:
    mongodb: { condition: service_healthy }

services:
  redis-1:
    <<: *node
    volumes: [redis-1:/data]
  redis-2:
    <<: *node
    volumes: [redis-2:/data]
  redis-3:
    <<: *node
    volumes: [redis-3:/data]

  instance-1:
    <<: *instance
    environment:
      <<: *environment
      LOCK_INSTANCEID: instance-1
    ports: ["127.0.0.1:8080:8080"]
  instance-2:
    <<: *instance
    environment:
      <<: *environment
      LOCK_INSTANCEID: instance-2
    ports: ["127.0.0.1:8081:8080"]

  mongodb:
    image: mongo:8.0
    profiles: [mongodb]
    labels:
      org.springframework.boot.ignore: "true"
    volumes: [mongodb:/data/db]
    healthcheck:
      test: [CMD, mongosh, --quiet, --eval, "db.runCommand({ping: 1})"]
      interval: 5s
      timeout: 5s
      retries: 12
  mongodb-instance-1:
    <<: *mongodb-instance
    environment:
      <<: *environment
      LOCK_NODES: mongodb://mongodb:27017/sample
      LOCK_INSTANCEID: mongodb-instance-1
    ports: ["127.0.0.1:8080:8080"]
  mongodb-instance-2:
    <<: *mongodb-instance
    environment:
      <<: *environment
      LOCK_NODES: mongodb://mongodb:27017/sample
      LOCK_INSTANCEID: mongodb-instance-2
    ports: ["127.0.0.1:8081:8080"]

volumes:
  mongodb:
  redis-1:
  redis-2:
  redis-3:
