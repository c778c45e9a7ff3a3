lock:
  # The launcher sets "lock.nodes", a list of independent Redis servers such as redis://127.0.0.1:16379, or a MongoDB URI.
  # Without it, the database of the application holds the locks.
  # A killed leader is replaced after this time. Short, so that it is fun to watch.
  lease-time: 5s
  # A paused instance cannot commit after a later holder of the same lock has begun a transaction.
  fence-transactions: true
  # The lease time must be at least six node timeouts. The default timeout for a database is too long for a lease of 5s.
  node-timeout: 250ms
  # An application that sets node-timeout only waits for a slow store if it also sets store-timeout.
  store-timeout: 5s
  # The launcher waits for the nodes before it starts instances.
  startup-check: none
  leader:
    # Must be shorter than spring.lifecycle.timeout-per-shutdown-phase, which is set below.
    drain-timeout: 1s

sample:
  order-cron: "0/3 * * * * *"
  report-cron: "1/3 * * * * *"
  settlement-cron: "2/3 * * * * *"
  # The pause between two transfers of one instance
  transfer-pause: 400ms
  visit-pause: 2s

spring:
  application:
    name: sample
  autoconfigure:
    # The MongoDB driver is only there for "lock.nodes". Spring Boot 3.5 would connect it to localhost.
    exclude: org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration
  lifecycle:
    timeout-per-shutdown-phase: 2s
  datasource:
    hikari:
      maximum-pool-size: 4
  main:
    banner-mode: "off"
    log-startup-info: false
  task:
    scheduling:
      pool:
        size: 6

server:
  address: 127.0.0.1

management:
  endpoints:
    web:
      exposure:
        include: health, leadership, locks, lockconsole
  endpoint:
    health:
      show-details: always
    # Anybody may change leaders and take locks away, as this listens on the loopback interface only.
    leadership:
      access: unrestricted
    locks:
      access: unrestricted

logging:
  charset:
    console: UTF-8
  level:
    root: warn
    com.zaxxer.hikari: error
  pattern:
    # No stack traces, because many running calls fail when you stop the database
    console: "%d{HH:mm:ss.SSS}  %-6level  %logger{0}: %m%n%ex{0}"
