/** The English name and unit label of each metric. */

export const HEALTH_METRIC_LABELS = {
  latency: { name: 'Latency', unit: 'of a request' },
  requests: { name: 'Requests', unit: 'a second' },
  outstanding: { name: 'Waiting requests', unit: 'outstanding' },
  lag: { name: 'Behind the leader', unit: 'changes' },
  fsync: { name: 'Writing to disk', unit: 'one fsync' },
  probe: { name: 'Probe', unit: 'write to notification' },
  connections: { name: 'Connections', unit: 'open' },
  watches: { name: 'Watches', unit: 'set by clients' },
  nodes: { name: 'Nodes', unit: 'in the tree' },
  data: { name: 'Data', unit: 'paths and values' },
  descriptors: { name: 'Open files', unit: 'of those allowed' },
  memory: { name: 'Memory', unit: 'of what it may take' },
  disk: { name: 'On disk', unit: 'logs and snapshots' },
  packet: { name: 'Largest packet', unit: 'of jute.maxbuffer' },
  expired: { name: 'Expired sessions', unit: 'ended by the leader' },
  elections: { name: 'Elections', unit: 'new leaders' },
  leaderless: { name: 'Without a leader', unit: 'before an election' },
  errors: { name: 'Errors', unit: 'since its start' },
  processor: { name: 'Processor', unit: 'of one core' },
};
