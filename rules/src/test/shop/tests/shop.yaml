panopticon-tests: 1
rules: ../shop.yaml
samples: |
  up{job="web",instance="a"} 1
  up{job="web",instance="b"} 1
  up{job="web",instance="c"} 1
traffic: { web: 20 a second }
tests:
  all is well: { expect: { cluster: healthy } }
