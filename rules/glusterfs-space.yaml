# Space, inodes and quotas of GlusterFS through gluster_exporter (ofesseler) 0.2.7 or newer. Quotas need
# --quota; --profile is not needed. Use it with glusterfs.yaml, which rates whether GlusterFS works. Plain
# selectors only.
panopticon: 1
component: glusterfs-space
adaptable: true
title: GlusterFS space
description: Replicated file system. Free space and inodes of its bricks, and quotas of its directories.
runbook: >-
  First: `gluster volume status VOLUME detail`. Delete files or rebalance, then add bricks. A volume is as full as its
  fullest brick.
parameters:
  nodes:
    type: number
    min: 1
    description: "number of peers, each with a brick of each volume"
    found-by: count(count by (hostname) (gluster_node_size_free_bytes{job="${gluster_job}"}))
  gluster_healthy:
    type: number
    default: 0.2          # the vendor's mixin warns above 80 % in use
    min: 0
    max: 1
    description: free share of a brick from which it is healthy
  gluster_warning:
    type: number
    default: 0.1          # and calls more than 90 % critical
    min: 0
    max: 1
    description: free share of a brick below which it is critical
  gluster_job:
    type: text
    default: gluster
    description: the job label of the exporters
    found-by: gluster_node_size_free_bytes
voters: nodes
by: hostname
roles:
  glusterfs: { description: the file system itself, optional: true, played-by: glusterfs }
depends-on:
  glusterfs: none         # rated by its own pack
init: { kind: platform }
needs:
  exporter: gluster_exporter (ofesseler), with --quota for quotas
  versions: 0.2.7; inodes need a later build of its master branch
  metrics: [gluster_node_inodes_total]
  transient: []
checks:
  space:
    title: Free space per brick
    fault: runs out of space
    unit: ratio
    queries:
      free: gluster_node_size_free_bytes{job="${gluster_job}"}
      total:
        - gluster_node_size_bytes_total{job="${gluster_job}"}
        - gluster_node_size_total_bytes{job="${gluster_job}"}
    join-on: [hostname, path, volume]
    value: free / total
    valid: value >= 0
    healthy: value >= gluster_healthy
    warning: value >= gluster_warning
    combine: worst
    for: 5m               # as in the vendor's mixin
  inodes:
    title: Free inodes per brick
    fault: runs out of inodes
    unit: inodes
    queries:
      brick: gluster_node_size_free_bytes{job="${gluster_job}"}   # 0.2.7 counts no inodes, and is not rated
      free: gluster_node_inodes_free{job="${gluster_job}"}
      all: gluster_node_inodes_total{job="${gluster_job}"}
    join-on: [instance, hostname, path, volume]
    absent: 0
    value: free
    valid: free >= 0
    # Multiplied, not divided: some file systems have no fixed number of inodes and report 0 of 0.
    healthy: free >= gluster_healthy * all
    warning: free >= gluster_warning * all
    combine: worst
    for: 5m
  full:
    title: Full bricks
    fault: has full bricks
    unit: bytes
    runbook: >-
      First: `gluster volume status VOLUME detail` shows the free space of each brick. Delete files, then add bricks.
      Nothing can be written to files on this brick.
    queries:
      free: gluster_node_size_free_bytes{job="${gluster_job}"}
      total:
        - gluster_node_size_bytes_total{job="${gluster_job}"}
        - gluster_node_size_total_bytes{job="${gluster_job}"}
    join-on: [hostname, path, volume]
    value: free
    # By default a brick refuses writes to its last 1 % (storage.reserve). One without a size is silent in `space`.
    healthy: free > 0.01 * total || total == 0
    combine: worst
    for: 1m               # ours: longer than a restart of the exporter takes
  quotas:
    title: Exceeded quotas
    fault: has directories beyond their quota
    runbook: >-
      First: `gluster volume quota VOLUME list`, then delete files or raise the limit. Beyond the hard limit, nothing
      can be written to the directory.
    # With the free space, a volume without quotas is healthy and not silent.
    queries:
      free: gluster_node_size_free_bytes{job="${gluster_job}"}   # there without quotas as well
      soft: gluster_volume_quota_softlimit_exceeded{job="${gluster_job}"}
      hard: gluster_volume_quota_hardlimit_exceeded{job="${gluster_job}"}
    by: whole-cluster
    fold: max             # of the volumes, and of their directories
    absent: 0             # no quota, or an exporter without --quota
    value: soft + hard
    healthy: soft == 0 && hard == 0
    warning: hard == 0    # ours
    for: 1m               # as in `full`
