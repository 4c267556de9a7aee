# One Gatus with three endpoints.
panopticon-tests: 1
rules: ../gatus.yaml
samples: |
  up{job="gatus",instance="g:8080"} 1
  gatus_results_endpoint_success{job="gatus",instance="g:8080",key="shop_web",group="shop",name="web",type="HTTP"} 1
  gatus_results_endpoint_success{job="gatus",instance="g:8080",key="shop_api",group="shop",name="api",type="HTTP"} 1
  gatus_results_endpoint_success{job="gatus",instance="g:8080",key="shop_blog",group="shop",name="blog",type="HTTP"} 1
  gatus_results_certificate_expiration_seconds{job="gatus",instance="g:8080",key="shop_web",group="shop",name="web",type="HTTP"} 5184000
  gatus_results_certificate_expiration_seconds{job="gatus",instance="g:8080",key="shop_api",group="shop",name="api",type="HTTP"} 5184000
  gatus_results_certificate_expiration_seconds{job="gatus",instance="g:8080",key="shop_blog",group="shop",name="blog",type="HTTP"} 5184000
tests:
  all endpoints work:
    expect: { cluster: healthy }
    root-causes: []
  outage, one endpoint fails:
    steps:
      - { at: 1m, set: { 'gatus_results_endpoint_success{key="shop_web"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { gatus/reachable: critical } }
      - { at: 4m, set: { 'gatus_results_endpoint_success{key="shop_web"}': 1 }, expect: { gatus: critical } }
      - { at: 5m59s, expect: { gatus: critical } }
      - { at: 6m, expect: { cluster: healthy } }
  outage, an endpoint fails two tests of three:
    steps:
      - { at: 1m, set: { 'gatus_results_endpoint_success{key="shop_web"}': 0 } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m55s, set: { 'gatus_results_endpoint_success{key="shop_web"}': 1 } }
      - { at: 3m55s, set: { 'gatus_results_endpoint_success{key="shop_web"}': 0 } }
      - { at: 5m, expect: { gatus/reachable: critical } }
  outage, a certificate is about to expire:
    set: { 'gatus_results_certificate_expiration_seconds{key="shop_web"}': 259199 }
    expect: { gatus/certificates: critical }
  a certificate has three days left:
    set: { 'gatus_results_certificate_expiration_seconds{key="shop_web"}': 259200 }
    expect: { gatus/certificates: warning }
  a certificate was not renewed:
    set: { 'gatus_results_certificate_expiration_seconds{key="shop_web"}': 1814399 }
    expect: { gatus/certificates: warning }
  everyday event, a certificate has three weeks left:
    set: { 'gatus_results_certificate_expiration_seconds{key="shop_web"}': 1814400 }
    expect: { cluster: healthy }
  everyday event, no endpoint has a certificate:
    remove: gatus_results_certificate_expiration_seconds
    expect: { cluster: healthy }
  everyday event, a single test fails:
    steps:
      - { at: 1m, set: { 'gatus_results_endpoint_success{key="shop_web"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m, set: { 'gatus_results_endpoint_success{key="shop_web"}': 1 }, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
      - { at: 5m, expect: { cluster: healthy } }
  Gatus does not answer:
    steps:
      - { at: 1m, set: { up: 0 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { gatus/up: unknown } }
  Gatus is gone:
    without: g
    expect: { gatus: unknown, gatus/reachable: unknown }
  outage, users notice endpoints that fail:
    set: { gatus_results_endpoint_success: 0 }
    service: { gatus: failing }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { gatus/up: unknown, gatus/reachable: unknown }
