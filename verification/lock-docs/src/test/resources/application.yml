spring:
  application:
    name: shop
  autoconfigure:
    # On the class path only for its annotation
    exclude: com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration
