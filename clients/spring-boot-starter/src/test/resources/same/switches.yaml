payments:
  fake: no # only on laptops
fraud:
  check: on
spring:
  main:
    banner-mode: off
  jpa:
    show-sql: No
logging:
  level:
    org.hibernate: OFF
app:
  enabled: yes
  ratio: 0.50
  labels: {country: NO, version: 1.10}
  hosts: [on, off]
