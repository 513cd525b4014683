/** Messages for the list of detected applications. */

export const detectedMessages = {
  held: '{n} lock held | {n} locks held',
  heldBy: '1 lock held by {holder}',
  noneHeld: 'No locks held',
  waiting: '{n} client waiting | {n} clients waiting',
  leader: 'Leader: {leader} | Leader: {leader}, {n} on standby | Leader: {leader}, {n} on standby',
  locksUncounted: 'Locks, elections, queues or groups',
  services: '{n} service | {n} services',
  instances: '{n} instance | {n} instances',
  servicesUncounted: 'Service or name registry',
  queue: 'Queue',
  config: 'Configuration',
  entries: '{n} entry | {n} entries',
  byName: 'Detected by its znode name',
  showAll: 'Show all',
  sessions: '{n} connected session | {n} connected sessions',
  none: 'No applications detected at the usual paths.',
  noneReadable: 'No applications detected in the znodes that this session can read.',
};
