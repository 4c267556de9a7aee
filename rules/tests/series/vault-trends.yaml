# The queries of the pack, on the series of Vault.
panopticon-tests: 1
rules: ../../vault-trends.yaml
interval: 30s
samples: |
  up{job="vault",instance="v1:8200"} 1
  vault_core_unsealed{job="vault",instance="v1:8200",cluster="vault"} 1
  vault_audit_log_request_failure{job="vault",instance="v1:8200"} 0
  vault_audit_log_response_failure{job="vault",instance="v1:8200"} 0
series:
  'vault_audit_log_request_count{job="vault",instance="v1:8200"}': 0+600x40
  'vault_core_response_status_code{job="vault",instance="v1:8200",code="200",type="2xx"}': 0+600x40
  'vault_core_handle_request_count{job="vault",instance="v1:8200"}': 0+600x40
  'vault_core_handle_request_sum{job="vault",instance="v1:8200"}': 0+3000x40
tests:
  all is well:
    parameters: &usual { vault_nodes: 1 }
    expect: { vault-trends/audit: healthy, vault-trends/answers: healthy, vault-trends/latency: healthy }
  the audit log cannot be written:
    parameters: *usual
    series: { vault_audit_log_request_failure: 0x20 600+600x19 }
    expect: { vault-trends/audit: critical }
  requests fail:
    parameters: *usual
    series:
      vault_core_response_status_code: 0+600x20 12000x19
      'vault_core_response_status_code{job="vault",instance="v1:8200",code="500",type="5xx"}': 0x20 600+600x19
    expect: { vault-trends/answers: critical }
  requests take five seconds:
    parameters: *usual
    series: { vault_core_handle_request_sum: 0+3000x20 3060000+3000000x19 }
    expect: { vault-trends/latency: warning }
