panopticon: 1
cluster: rabbitmq
title: RabbitMQ with three nodes, a quorum queue on each
parameters: { rabbitmq_nodes: 3, hold: 3s }
include: classpath:rabbitmq.yaml
override:
  rabbitmq: { for: hold }
  rabbitmq/memory-alarm: { recover-for: hold }
  # The drill publishes and never consumes, which is rightly a warning if it runs for two minutes.
  rabbitmq/consumers: { enabled: false }
