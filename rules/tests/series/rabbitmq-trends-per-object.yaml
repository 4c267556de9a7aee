# The queries of the pack, on the series of the Prometheus plugin of RabbitMQ, with metrics for each object.
panopticon-tests: 1
rules: ../../rabbitmq-trends.yaml
interval: 30s
samples: |
  up{job="rabbitmq",instance="q1:15692"} 1
  up{job="rabbitmq",instance="q2:15692"} 1
  up{job="rabbitmq",instance="q3:15692"} 1
  rabbitmq_disk_space_available_limit_bytes{job="rabbitmq",instance="q1:15692"} 5e7
  rabbitmq_disk_space_available_limit_bytes{job="rabbitmq",instance="q2:15692"} 5e7
  rabbitmq_disk_space_available_limit_bytes{job="rabbitmq",instance="q3:15692"} 5e7
  rabbitmq_build_info{job="rabbitmq",instance="q1:15692",rabbitmq_version="3.13.7"} 1
  rabbitmq_build_info{job="rabbitmq",instance="q2:15692",rabbitmq_version="3.13.7"} 1
  rabbitmq_build_info{job="rabbitmq",instance="q3:15692",rabbitmq_version="3.13.7"} 1
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="q1:15692",vhost="/",queue="orders"} 10
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="q2:15692",vhost="/",queue="orders"} 10
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="q3:15692",vhost="/",queue="orders"} 10
series:
  'rabbitmq_disk_space_available_bytes{job="rabbitmq",instance="q1:15692"}': 5e10-1000x80
  'rabbitmq_disk_space_available_bytes{job="rabbitmq",instance="q2:15692"}': 5e10-1000x80
  'rabbitmq_disk_space_available_bytes{job="rabbitmq",instance="q3:15692"}': 5e10-1000x80
  'rabbitmq_channel_messages_acked_total{job="rabbitmq",instance="q1:15692",channel="<0.1.0>",queue_vhost="/",queue="orders"}': 0+100x80
  'rabbitmq_channel_messages_acked_total{job="rabbitmq",instance="q2:15692",channel="<0.1.0>",queue_vhost="/",queue="orders"}': 0+100x80
  'rabbitmq_channel_messages_acked_total{job="rabbitmq",instance="q3:15692",channel="<0.1.0>",queue_vhost="/",queue="orders"}': 0+100x80
tests:
  all is well:
    parameters: &usual { rabbitmq_nodes: 3 }
    expect: { rabbitmq-trends/stalled: healthy }
  all consumers hang:
    parameters: *usual
    series: { rabbitmq_channel_messages_acked_total: 0+100x60 6000x19 }
    expect: { rabbitmq-trends/stalled: warning }
