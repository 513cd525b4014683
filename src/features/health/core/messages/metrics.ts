/** The English name and unit label of each metric. */

export const HEALTH_METRIC_LABELS = {
  latency: { name: 'Avg latency', unit: 'per request' },
  requests: { name: 'Requests', unit: 'per second' },
  outstanding: { name: 'Outstanding', unit: 'requests' },
  lag: { name: 'Replication lag', unit: 'transactions' },
  fsync: { name: 'fsync time', unit: 'per fsync' },
  probe: { name: 'Probe latency', unit: 'from write to event' },
  connections: { name: 'Connections', unit: 'count' },
  watches: { name: 'Watches', unit: 'count' },
  nodes: { name: 'Znodes', unit: 'count' },
  data: { name: 'Data size', unit: 'paths and data' },
  descriptors: { name: 'File descriptors', unit: '% of the limit' },
  memory: { name: 'Heap used', unit: '% of the maximum' },
  disk: { name: 'Disk usage', unit: 'logs and snapshots' },
  packet: { name: 'Largest packet', unit: '% of jute.maxbuffer' },
  expired: { name: 'Expired sessions', unit: 'count' },
  elections: { name: 'Elections', unit: 'count' },
  leaderless: { name: 'Leader downtime', unit: 'per election' },
  errors: { name: 'Errors', unit: 'since server start' },
  cpu: { name: 'CPU', unit: '% of one core' },
};
