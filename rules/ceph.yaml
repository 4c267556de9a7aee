# Ceph Pacific (16.2.7) or newer through the prometheus module of its manager. Only the active manager has
# these series: without one, nothing is known. Plain selectors only, and they cannot see that a manager
# without a monitor serves old metrics from its cache: use ceph-trends.yaml as well.
panopticon: 1
component: ceph
adaptable: true
title: Ceph
description: Distributed storage for blocks, files and objects. The monitors need a majority, and each placement group needs its replicas.
runbook: >-
  First: `ceph health detail` and `ceph -s`. If they hang, the monitors have no majority: start the missing monitors
  before anything else.
parameters:
  ceph_monitors: { type: number, min: 1, description: number of monitors, found-by: 'count(ceph_mon_quorum_status{job="${ceph_job}"})' }
  ceph_osds: { type: number, min: 1, description: "number of OSDs, one per disk", found-by: 'count(ceph_osd_up{job="${ceph_job}"})' }
  ceph_space_healthy:
    type: number
    default: 0.85         # Ceph's own nearfull ratio
    min: 0
    max: 1
    description: share of the space in use up to which the cluster is healthy
  ceph_space_warning:
    type: number
    default: 0.9          # Ceph's own backfillfull ratio: lost copies are no longer replaced
    min: 0
    max: 1
    description: share of the space in use above which it is critical
  ceph_job:
    type: text
    default: ceph
    description: the job label of the managers
    found-by: ceph_health_status
voters: ceph_monitors
roles:
  host: { description: the machines of the monitors and OSDs, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-
    label_replace(last_over_time(ceph_mon_metadata{public_addr!=""}[1d]), "member_of", "$1", "public_addr", "(.+)")
needs:
  exporter: the prometheus module of the Ceph manager
  versions: Pacific (16.2.7) to Tentacle (20.2)   # older modules do not expose which alarms are raised
  metrics: [ceph_pg_stale]
  transient: []
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    query: up{job="${ceph_job}"}
    by: whole-cluster
    fold: max             # standby managers answer as well
    healthy: value == 1
    for: 2m               # ours: until another manager has taken over, there are no metrics
  health:
    title: Ceph health status
    fault: reports problems
    query: ceph_health_status{job="${ceph_job}"}
    by: whole-cluster
    fold: max
    healthy: value == 0
    warning: value == 1   # 0 HEALTH_OK, 1 HEALTH_WARN, 2 HEALTH_ERR
    for: 5m               # as in the vendor's mixin for HEALTH_ERR; it waits 15 minutes to warn
  monitors:
    title: Monitors in the quorum
    fault: lacks monitors in its quorum
    query: ceph_mon_quorum_status{job="${ceph_job}"}
    by: ceph_daemon       # one series per monitor that the cluster knows
    healthy: value == 1
    for: 2m               # as in `up`
  osds:
    title: Running OSDs
    fault: lacks running OSDs
    query: ceph_osd_up{job="${ceph_job}"}
    by: ceph_daemon
    voters: ceph_osds
    healthy: value == 1
    # Ours. The vendor's mixin is critical when 10 % are down, but `placement-groups` tells whether data is served.
    combine: { healthy: all, warning: 50% }
    for: 5m               # as in the mixin for a single one; a machine restarts in that time
  placement-groups:
    title: Inactive or stale placement groups
    fault: has data that nobody can read or write
    unit: placement groups
    runbook: >-
      First: `ceph pg dump_stuck inactive stale`, then repair the OSDs that these groups wait for. Their data can be
      neither read nor written.
    queries:
      all_groups: ceph_pg_total{job="${ceph_job}"}
      active: ceph_pg_active{job="${ceph_job}"}
      stale: ceph_pg_stale{job="${ceph_job}"}   # a group that loses all its OSDs at once still counts as active
    by: whole-cluster
    fold: sum             # over the pools
    absent: 0
    value: max(all_groups - active, stale)
    healthy: value <= 0
    for: 5m               # as in the vendor's mixin
  alarms:
    title: Data loss and availability alarms
    fault: reports full storage, or data that is damaged, read-only or out of reach
    runbook: >-
      First: `ceph health detail` names the alarm, the pool and the OSDs. Never restart OSDs before you know which
      placement groups they hold.
    # With the health metric, alarms that were never raised count as 0.
    queries:
      health: ceph_health_status{job="${ceph_job}"}
      raised: ceph_health_detail{job="${ceph_job}",name=~"OSD_FULL|POOL_FULL|PG_DAMAGED|OSD_SCRUB_ERRORS|OBJECT_UNFOUND|MDS_ALL_DOWN|MDS_DAMAGE|MDS_READ_ONLY|FS_DEGRADED|FS_WITH_FAILED_MDS|MON_DISK_CRIT"}
    by: whole-cluster
    fold: max
    absent: 0             # an alarm that was never raised has no series
    value: raised
    healthy: raised == 0
    # The vendor's mixin waits a minute for most of them: a metadata server that takes over reads its journal first.
    for: 2m               # as in `up`
  space:
    title: Space usage
    fault: runs out of space
    unit: ratio
    suppress: { PAN-090: every manager reports the same totals }
    runbook: "First: `ceph df`. Delete snapshots, then add OSDs. At 95 % usage, Ceph refuses writes."
    queries:
      used:               # the first includes what the OSDs need for themselves
        - ceph_cluster_total_used_raw_bytes{job="${ceph_job}"}
        - ceph_cluster_total_used_bytes{job="${ceph_job}"}
      total: ceph_cluster_total_bytes{job="${ceph_job}"}
    by: whole-cluster
    fold: max
    value: used / total
    valid: value >= 0
    healthy: value <= ceph_space_healthy
    warning: value <= ceph_space_warning
    for: 5m               # ours
