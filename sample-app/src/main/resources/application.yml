lock:
  # Not here, as the launcher sets it: "nodes", a list of independent Redis servers such as redis://127.0.0.1:16379.
  # Without it, the database of the application holds the locks.
  # A killed leader is replaced after this time. Short, so that it is fun to watch.
  lease-time: 5s
  # A paused instance cannot commit after a later holder of the same lock has begun a transaction.
  fence-transactions: true
  # A lease must last six node timeouts, and the default for a database is too long for so short a lease.
  node-timeout: 250ms
  # With a node timeout of its own, an application waits for a slow store only if it sets this too.
  store-timeout: 5s
  # The launcher waits for the nodes before it starts instances.
  startup-check: none
  leader:
    # Must be over before a phase of the shutdown is, which is short here, see below.
    drain-timeout: 1s

sample:
  order-cron: "0/3 * * * * *"
  report-cron: "1/3 * * * * *"
  settlement-cron: "2/3 * * * * *"
  # Between two transfers of one instance
  transfer-pause: 400ms
  visit-pause: 2s

spring:
  application:
    name: sample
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
    # Without stack traces: if somebody stops the database, much fails that was under way
    console: "%d{HH:mm:ss.SSS}  %-6level  %logger{0}: %m%n%ex{0}"
