/** The views of a connection: what each is called, and the command that shows it. Which there are is read from here. */

import { panels } from './panels.ts';

export const view = {
  overview: { name: 'Overview', show: 'Show the overview' },
  search: { name: 'Search', show: 'Search the tree' },
  health: { name: 'Health', show: 'Show health and alarms' },
  changes: { name: 'Changes', show: 'Search the transaction logs' },
  sessions: { name: 'Sessions', show: 'Show the sessions' },
  locks: { name: 'Locks', show: 'Show who holds locks' },
  services: { name: 'Services', show: 'Show the services' },
  space: { name: 'Space', show: 'Show what fills the tree' },
  configuration: { name: 'Configuration', show: 'Show the configuration' },
  lab: { name: 'Lab', show: 'Show the lab: learn by walkthroughs' },
  products: { name: 'Products', show: 'Show the products: Kafka, ClickHouse, Solr…' },
  comparisons: { name: 'Side by side', show: 'Compare ZooKeeper’s ZAB with 2PC and Paxos, and its lock with others' },
  feed: { name: panels.feed, show: 'Show the live feed' },
  cluster: { name: panels.cluster, show: 'Show the cluster' },
  requests: { name: panels.requests, show: 'Show the request log' },
  console: { name: 'Console', show: 'Show the console' },
  practice: { name: 'Try it', show: 'Try locks, elections, queues and services' },
};
