# GlusterFS through an exporter on each host. Its gluster command can take 1 to 30 seconds: set the scrape timeout so.
# gluster_exporter (ofesseler) counts configured peers and bricks, so with it `peers` and `bricks` miss lost ones.
panopticon: 1
component: glusterfs
adaptable: true
title: GlusterFS
description: Replicated file system. Each host is a peer, and holds a copy of the data in a brick.
runbook: >-
  First: `gluster volume status` on any host. Containers cannot reach their data, or a copy of it is missing.
parameters:
  nodes: { type: number, min: 1, description: number of peers }
  gluster_bricks: { type: number, default: nodes, min: 1, description: number of bricks of each volume }
  gluster_job: { type: text, default: gluster, description: the job label of the exporters, found-by: gluster_up }
voters: nodes
jobs: ${gluster_job}      # adds the check up
roles:
  host: { description: the machines of the peers, optional: true, default: host }
depends-on: { host: warn }
checks:
  up:
    exporter: scrape
  reachable:
    title: Exporter connection
    fault: does not answer its exporter
    runbook: >-
      First: `systemctl status glusterd` on the host that is named. The `gluster` command does not work without it.
    exporter: connection
    query: gluster_up
    healthy: value == 1
  peers:
    title: Connected peers
    fault: lacks connected peers
    unit: peers
    query: gluster_peers_connected
    counts-nodes: value
    valid: value <= 1e9  # a count is never +Inf
    healthy: value >= nodes - 1             # a node does not count itself
    warning: value >= quorum(nodes) - 1
    expect: value <= nodes - 1
  mounted:
    title: Volume mounts
    fault: cannot be mounted
    query: gluster_mount_successful
    healthy: value == 1
    combine: worst        # containers on that host have no data, whatever other hosts report
  writable:
    title: Volume write access
    fault: refuses writes
    query: gluster_volume_writeable
    healthy: value == 1
    combine: worst
  heal:
    title: Files out of sync
    fault: has files that are out of sync
    unit: files
    runbook: "First: `gluster volume heal VOLUME info` lists the files. They are copied once all bricks are back."
    query: gluster_heal_info_files_count
    healthy: value == 0
    else: warning         # the volume works while it heals, with less redundancy and speed
    combine: worst
  volume-status:
    title: Volume status
    fault: has volumes that are not started
    query: gluster_volume_status
    healthy: value == 1   # 1 is started
    combine: worst
  bricks:
    title: Bricks per volume
    fault: lacks bricks
    unit: bricks
    query: [gluster_brick_available, gluster_brick_count]   # the second is the older name
    counts-nodes: value
    valid: value <= 1e9
    healthy: value >= gluster_bricks
    warning: value >= quorum(gluster_bricks)
    expect: value <= gluster_bricks
    combine: worst
for: 1m                   # ours: a brick restarts within that, and files that are being written count as unhealed
# Space, inodes and quotas are in glusterfs-space.yaml: quotas need exporter 0.2.7 and a flag, and missing
# metrics would make this component unknown.
init:
  kind: platform
  membership: 1 + max_over_time(gluster_peers_connected[1d])
needs:
  exporter: samples/gluster-exporter, or gluster_exporter (ofesseler)
  versions: gluster_exporter 0.2.6 or newer
  transient: []
links: { wiki: https://docs.gluster.org/ }
