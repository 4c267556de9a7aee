# The queries of the pack, on the series of Traefik.
panopticon-tests: 1
rules: ../../traefik-trends.yaml
interval: 30s
samples: |
  up{job="traefik",instance="t1:8082"} 1
  traefik_config_reloads_total{job="traefik",instance="t1:8082"} 3
series:
  'traefik_service_requests_total{job="traefik",instance="t1:8082",service="shop",protocol="http",code="200"}': 0+600x160
  'traefik_service_request_duration_seconds_count{job="traefik",instance="t1:8082",service="shop",protocol="http",code="200"}': 0+600x160
  'traefik_service_request_duration_seconds_sum{job="traefik",instance="t1:8082",service="shop",protocol="http",code="200"}': 0+12x160
  'traefik_entrypoint_requests_total{job="traefik",instance="t1:8082",entrypoint="web",protocol="http",code="200"}': 0+600x160
  'traefik_entrypoint_requests_total{job="traefik",instance="t1:8082",entrypoint="web",protocol="http",code="404"}': 0+6x160
  'traefik_router_requests_total{job="traefik",instance="t1:8082",router="shop",service="shop",protocol="http",code="200"}': 0+600x160
tests:
  all is well:
    expect:
      traefik-trends/errors: healthy
      traefik-trends/entry-points: healthy
      traefik-trends/routers: healthy
      traefik-trends/abandoned: healthy
      traefik-trends/hanging: healthy
      traefik-trends/lost-routes: healthy
      traefik-trends/lost-services: healthy
      traefik-trends/latency: healthy
      traefik-trends/traffic: healthy
  the service fails:
    series:
      'traefik_service_requests_total{code="200"}': 0+600x140 84000x19
      'traefik_entrypoint_requests_total{code="200"}': 0+600x140 84000x19
      'traefik_router_requests_total{code="200"}': 0+600x140 84000x19
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="shop",protocol="http",code="502"}': 0x140 600+600x19
      'traefik_entrypoint_requests_total{job="traefik",instance="t1:8082",entrypoint="web",protocol="http",code="502"}': 0x140 600+600x19
      'traefik_router_requests_total{job="traefik",instance="t1:8082",router="shop",service="shop",protocol="http",code="502"}': 0x140 600+600x19
    expect: { traefik-trends/errors: critical, traefik-trends/entry-points: critical, traefik-trends/routers: critical }
  clients give up after ten seconds:
    series:
      traefik_service_requests_total: 0+600x140 84000x19
      traefik_service_request_duration_seconds_count: 0+600x140 84000x19
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="shop",protocol="http",code="499"}': 0x140 600+600x19
      'traefik_service_request_duration_seconds_count{job="traefik",instance="t1:8082",service="shop",protocol="http",code="499"}': 0x140 600+600x19
      'traefik_service_request_duration_seconds_sum{job="traefik",instance="t1:8082",service="shop",protocol="http",code="499"}': 0x140 6000+6000x19
    expect: { traefik-trends/abandoned: critical, traefik-trends/hanging: critical }
  a reload loses all routes:
    series:
      traefik_config_reloads_total: 3x156 4x3
      'traefik_entrypoint_requests_total{code="200"}': 0+600x156 93600x3
      'traefik_entrypoint_requests_total{code="404"}': 0+6x156 1542+606x3
    expect: { traefik-trends/lost-routes: critical }
  only scanners are left after a reload:
    series:
      traefik_config_reloads_total: 3x156 4x3
      'traefik_entrypoint_requests_total{code="200"}': 0+600x156 93600x3
    expect: { traefik-trends/lost-routes: healthy }
  a release drops the route of a small service:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0+20x152 stale
      'traefik_entrypoint_requests_total{code="404"}': 0+6x152 938+26x7
    expect: { traefik-trends/lost-services/wiki: critical, traefik-trends/lost-services/shop: healthy, traefik-trends/lost-routes: healthy }
  a small service loses its servers:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0+20x152 3040x7
      'traefik_entrypoint_requests_total{job="traefik",instance="t1:8082",entrypoint="web",protocol="http",code="503"}': 0x152 20+20x7
    expect: { traefik-trends/lost-services/wiki: critical, traefik-trends/entry-points: healthy }
  a lost route is reported until it is back:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0+20x60 stale _x79 0+20x19
      'traefik_entrypoint_requests_total{code="404"}': 0+6x60 386+26x79 2446+6x19
    steps:
      - { at: 32m, expect: { traefik-trends/lost-services: critical } }
      - { at: 60m, expect: { traefik-trends/lost-services: critical } }
      - { at: 75m, expect: { traefik-trends/lost-services: healthy } }
  a small service is removed after its clients have left:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0+20x152 stale
    expect: { traefik-trends/lost-services: healthy }
  a service falls idle amid the usual answers of a scanner:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0+20x152 3040x7
      'traefik_entrypoint_requests_total{code="404"}': 0+60x160
    expect: { traefik-trends/lost-services/wiki: idle }
  a route is lost while another service answers many 404s itself:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0+20x152 stale
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="shop",protocol="http",code="404"}': 0+300x160
      'traefik_entrypoint_requests_total{code="404"}': 0+300x152 45920+320x7
    expect: { traefik-trends/lost-services/wiki: critical }
  a scanner comes while a service with bursts is idle:
    series:
      'traefik_service_requests_total{job="traefik",instance="t1:8082",service="wiki",protocol="http",code="200"}': 0x130 600+600x3 2400x25
      'traefik_entrypoint_requests_total{code="404"}': 0+6x152 1512+600x7
    expect: { traefik-trends/lost-services: healthy }
  requests take five seconds:
    series: { traefik_service_request_duration_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { traefik-trends/latency: warning }
  no request arrives:
    series: { traefik_service_requests_total: 0+600x120 72000x39 }
    expect: { traefik-trends/traffic: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { traefik-trends/up: critical }
