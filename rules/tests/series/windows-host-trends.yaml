# The queries of the pack, on the series of windows_exporter.
panopticon-tests: 1
rules: ../../windows-host-trends.yaml
interval: 1m
samples: |
  up{job="windows",instance="w1:9182"} 1
  windows_logical_disk_size_bytes{job="windows",instance="w1:9182",volume="C:"} 1e11
series:
  'windows_cpu_time_total{job="windows",instance="w1:9182",core="0",mode="idle"}': 0+48x120
  'windows_cpu_time_total{job="windows",instance="w1:9182",core="1",mode="idle"}': 0+48x120
  'windows_logical_disk_free_bytes{job="windows",instance="w1:9182",volume="C:"}': 1e10-1000x120
tests:
  all is well:
    parameters: &usual { windows_hosts: 1 }
    expect: { windows-host-trends/busy: healthy, windows-host-trends/filling: healthy }
  the processors are busy:
    parameters: *usual
    series: { windows_cpu_time_total: 0+48x100 4801+1x19 }
    expect: { windows-host-trends/busy: warning }
  the disk is full within a day:
    parameters: *usual
    series: { windows_logical_disk_free_bytes: 1.5e10-20000000x120 }
    expect: { windows-host-trends/filling: warning }
  the disk is full within hours:
    parameters: *usual
    series: { windows_logical_disk_free_bytes: 2e10-100000000x120 }
    expect: { windows-host-trends/filling: critical }
  a new disk is being filled:
    parameters: *usual
    series: { windows_logical_disk_free_bytes: _x110 2e10-1e9x10 }
    expect: { windows-host-trends/filling: healthy }
