spring:
  application:
    name: shop
lock:
  retry:
    initial-interval: 5ms
