# The queries of the pack, on the series of the Prometheus plugin of RabbitMQ.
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
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="q1:15692"} 10
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="q2:15692"} 10
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="q3:15692"} 10
series:
  'rabbitmq_disk_space_available_bytes{job="rabbitmq",instance="q1:15692"}': 5e10-1000x80
  'rabbitmq_disk_space_available_bytes{job="rabbitmq",instance="q2:15692"}': 5e10-1000x80
  'rabbitmq_disk_space_available_bytes{job="rabbitmq",instance="q3:15692"}': 5e10-1000x80
  'rabbitmq_global_messages_acknowledged_total{job="rabbitmq",instance="q1:15692",protocol="amqp091",queue_type="rabbit_quorum_queue"}': 0+100x80
  'rabbitmq_global_messages_acknowledged_total{job="rabbitmq",instance="q2:15692",protocol="amqp091",queue_type="rabbit_quorum_queue"}': 0+100x80
  'rabbitmq_global_messages_acknowledged_total{job="rabbitmq",instance="q3:15692",protocol="amqp091",queue_type="rabbit_quorum_queue"}': 0+100x80
tests:
  all is well:
    parameters: &usual { rabbitmq_nodes: 3 }
    expect: { rabbitmq-trends/filling: healthy, rabbitmq-trends/versions: healthy, rabbitmq-trends/stalled: healthy }
  the disks are full within a day:
    parameters: *usual
    series: { rabbitmq_disk_space_available_bytes: 5e10-100000000x80 }
    expect: { rabbitmq-trends/filling: warning }
  the nodes are new:
    parameters: *usual
    series: { rabbitmq_disk_space_available_bytes: _x70 5e10-1e8x10 }
    expect: { rabbitmq-trends/filling: healthy }
  one node has another version:
    parameters: *usual
    series:
      'rabbitmq_build_info{instance="q1:15692"}': 1x60 stale
      'rabbitmq_build_info{job="rabbitmq",instance="q1:15692",rabbitmq_version="4.0.5"}': _x61 1x19
    expect: { rabbitmq-trends/versions: warning }
  all consumers hang:
    parameters: *usual
    series: { rabbitmq_global_messages_acknowledged_total: 0+100x60 6000x19 }
    expect: { rabbitmq-trends/stalled: warning }
  full disks have gained a byte each second for four hours:
    parameters: *usual
    series: { rabbitmq_disk_space_available_bytes: 0+30x480, rabbitmq_global_messages_acknowledged_total: 0+100x480 }
    expect: { rabbitmq-trends/filling: warning }
    explains: 'in_a_day = 100800,'
  full disks are ten minutes old, so their free space stands in for the forecast:
    parameters: *usual
    series: { rabbitmq_disk_space_available_bytes: _x60 0+30x20 }
    expect: { rabbitmq-trends/filling: warning }
    explains: 'in_a_day = 600,'
