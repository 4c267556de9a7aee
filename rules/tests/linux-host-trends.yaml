# Trends of Linux machines, three of them, with four cores each.
panopticon-tests: 1
rules: ../linux-host-trends.yaml
samples: |
  node_load15{job="node",instance="h1:9100"} 1
  node_load15{job="node",instance="h2:9100"} 1
  node_load15{job="node",instance="h3:9100"} 1
  node_filesystem_avail_bytes{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"} 500
  node_filesystem_avail_bytes{job="node",instance="h2:9100",mountpoint="/",fstype="ext4"} 500
  node_filesystem_avail_bytes{job="node",instance="h3:9100",mountpoint="/",fstype="ext4"} 500
  node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"} 1000
  node_filesystem_size_bytes{job="node",instance="h2:9100",mountpoint="/",fstype="ext4"} 1000
  node_filesystem_size_bytes{job="node",instance="h3:9100",mountpoint="/",fstype="ext4"} 1000
answer:
  linux-host-trends/remounted/remounted: '# no sample'
  linux-host-trends/unmounted/missing: '# no sample'
tests:
  all is quiet:
    parameters: &usual { hosts: 3 }
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 400
        a{instance="h2:9100",mountpoint="/"} 400
        a{instance="h3:9100",mountpoint="/"} 400
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 480
        a{instance="h2:9100",mountpoint="/"} 480
        a{instance="h3:9100",mountpoint="/"} 480
    expect: { cluster: healthy, linux-host-trends/load: healthy, linux-host-trends/filling: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { cluster: unknown, linux-host-trends/load: unknown, linux-host-trends/filling: unknown }
  outage, a machine is gone:
    parameters: *usual
    without: h3
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 400
        a{instance="h2:9100",mountpoint="/"} 400
        a{instance="h3:9100",mountpoint="/"} 400
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 480
        a{instance="h2:9100",mountpoint="/"} 480
        a{instance="h3:9100",mountpoint="/"} 480
    expect: { linux-host-trends: warning, linux-host-trends/load: warning, linux-host-trends/filling: warning }
  a build keeps all cores busy, with a load just below two for each core:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
    set: { node_load15: 7.9 }
    expect: { linux-host-trends/load: healthy }
  a load of two for each core:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
    set: { 'node_load15{instance="h1:9100"}': 8 }
    expect: { linux-host-trends/load: warning }
  a load just below ten for each core:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
    set: { 'node_load15{instance="h1:9100"}': 39.9 }
    expect: { linux-host-trends/load: warning }
  outage, a load of ten for each core:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
    set: { 'node_load15{instance="h1:9100"}': 40 }
    expect: { linux-host-trends/load: critical }
  no load:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
    set: { node_load15: 0 }
    expect: { linux-host-trends/load/h1: healthy }
  a load that cannot be:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
    set: { node_load15: -0.1 }
    expect: { linux-host-trends/load/h1: silent }
  two machines tell nothing of their file systems:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 400
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 480
    expect: { linux-host-trends/filling: unknown }
  a large copy, and 40 % are free:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 0
        a{instance="h2:9100",mountpoint="/"} 0
        a{instance="h3:9100",mountpoint="/"} 0
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 100
        a{instance="h2:9100",mountpoint="/"} 100
        a{instance="h3:9100",mountpoint="/"} 100
    set: { node_filesystem_avail_bytes: 400 }
    expect: { linux-host-trends/filling: healthy }
  full in a day, and 39 % are free:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 0
        a{instance="h2:9100",mountpoint="/"} 0
        a{instance="h3:9100",mountpoint="/"} 0
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 100
        a{instance="h2:9100",mountpoint="/"} 100
        a{instance="h3:9100",mountpoint="/"} 100
    set: { node_filesystem_avail_bytes: 390 }
    expect: { linux-host-trends/filling: warning }
  almost full, but not growing further:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 1
        a{instance="h2:9100",mountpoint="/"} 1
        a{instance="h3:9100",mountpoint="/"} 1
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 100
        a{instance="h2:9100",mountpoint="/"} 100
        a{instance="h3:9100",mountpoint="/"} 100
    set: { node_filesystem_avail_bytes: 100 }
    expect: { linux-host-trends/filling: healthy }
  full in four hours, and 20 % are free:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} -1
        a{instance="h2:9100",mountpoint="/"} -1
        a{instance="h3:9100",mountpoint="/"} -1
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 0
        a{instance="h2:9100",mountpoint="/"} 0
        a{instance="h3:9100",mountpoint="/"} 0
    set: { node_filesystem_avail_bytes: 200 }
    expect: { linux-host-trends/filling: warning }
  outage, full in four hours, and 19 % are free:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} -1
        a{instance="h2:9100",mountpoint="/"} -1
        a{instance="h3:9100",mountpoint="/"} -1
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 0
        a{instance="h2:9100",mountpoint="/"} 0
        a{instance="h3:9100",mountpoint="/"} 0
    set: { 'node_filesystem_avail_bytes{instance="h1:9100"}': 190 }
    expect: { linux-host-trends/filling: critical, linux-host-trends/filling/h1: critical }
  almost full in four hours:
    parameters: *usual
    answer:
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 0
        a{instance="h2:9100",mountpoint="/"} 0
        a{instance="h3:9100",mountpoint="/"} 0
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 1
        a{instance="h2:9100",mountpoint="/"} 1
        a{instance="h3:9100",mountpoint="/"} 1
    set: { node_filesystem_avail_bytes: 100 }
    expect: { linux-host-trends/filling: warning }
  trouble that stays:
    parameters: *usual
    answer:
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        a{instance="h1:9100"} 4
        a{instance="h2:9100"} 4
        a{instance="h3:9100"} 4
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 400
        a{instance="h2:9100",mountpoint="/"} 400
        a{instance="h3:9100",mountpoint="/"} 400
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        a{instance="h1:9100",mountpoint="/"} 480
        a{instance="h2:9100",mountpoint="/"} 480
        a{instance="h3:9100",mountpoint="/"} 480
    steps:
      - at: 1m
        set: { node_load15: 41, node_filesystem_avail_bytes: 1 }
        answer:
          'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
            a{instance="h1:9100",mountpoint="/"} -1
            a{instance="h2:9100",mountpoint="/"} -1
            a{instance="h3:9100",mountpoint="/"} -1
          'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
            a{instance="h1:9100",mountpoint="/"} -1
            a{instance="h2:9100",mountpoint="/"} -1
            a{instance="h3:9100",mountpoint="/"} -1
        expect: { linux-host-trends: healthy }
      - { at: 2m59s, expect: { linux-host-trends/load: healthy } }
      - { at: 3m, expect: { linux-host-trends/load: critical, linux-host-trends/filling: healthy } }
      - { at: 1h59s, expect: { linux-host-trends/filling: healthy } }
      - { at: 1h1m, expect: { linux-host-trends/filling: critical } }
  everyday event, a build keeps all cores busy:
    parameters: *usual
    answer: &named
      'count by (instance) (node_cpu_seconds_total{job="node",mode="idle"})': |
        cores{instance="h1:9100"} 4
        cores{instance="h2:9100"} 4
        cores{instance="h3:9100"} 4
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        in_a_day{instance="h1:9100",mountpoint="/"} 400
        in_a_day{instance="h2:9100",mountpoint="/"} 400
        in_a_day{instance="h3:9100",mountpoint="/"} 400
      'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}': |
        in_four_hours{instance="h1:9100",mountpoint="/"} 480
        in_four_hours{instance="h2:9100",mountpoint="/"} 480
        in_four_hours{instance="h3:9100",mountpoint="/"} 480
    set: { node_load15: 6 }
    expect: { cluster: healthy }
  everyday event, a backup is copied to a half empty disk:
    parameters: *usual
    answer: *named
    set: { in_a_day: -2000, in_four_hours: 80 }
    expect: { cluster: healthy }
  everyday event, logs grow until they are rotated:
    parameters: *usual
    answer: *named
    steps:
      - { at: 1m, set: { node_filesystem_avail_bytes: 300, in_a_day: -100 }, expect: { cluster: healthy } }
      - { at: 40m45s, expect: { cluster: healthy } }
      - { at: 41m, set: { node_filesystem_avail_bytes: 500, in_a_day: 400 }, expect: { cluster: healthy } }
  outage, the exporter in a pod sees a file system become read-only:
    parameters: *usual
    answer:
      linux-host-trends/load/cores: '# no sample'
      linux-host-trends/filling/in_a_day: '# no sample'
      linux-host-trends/filling/in_four_hours: '# no sample'
      linux-host-trends/remounted/remounted: remounted{instance="h1:9100",mountpoint="/data"} 0
    steps:
      - { at: 1m, set: { remounted: 1 } }
      - { at: 1m59s, expect: { linux-host-trends/remounted: healthy } }
      - { at: 2m, expect: { linux-host-trends/remounted: critical } }
  no machine reports its load:
    parameters: *usual
    answer:
      linux-host-trends/load/cores: '# no sample'
      linux-host-trends/filling/in_a_day: '# no sample'
      linux-host-trends/filling/in_four_hours: '# no sample'
    set: { node_load15: NaN }
    expect: { linux-host-trends/remounted: unknown }
