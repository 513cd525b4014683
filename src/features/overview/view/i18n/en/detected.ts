/** Messages for the list of detected applications. */

export const detectedMessages = {
  held: '{n} {n|lock|locks} held',
  heldBy: '1 lock held by {holder}',
  noneHeld: 'No locks held',
  waiting: '{n} {n|client|clients} waiting',
  leader: 'Leader: {leader}',
  leaderWithStandby: 'Leader: {leader}, {n} on standby',
  locksUncounted: 'Locks, elections, queues or groups',
  services: '{n} {n|service|services}',
  instances: '{n} {n|instance|instances}',
  servicesUncounted: 'Service or name registry',
  queue: 'Queue',
  config: 'Configuration',
  entries: '{n} {n|entry|entries}',
  byName: 'Detected by its znode name',
  showAll: 'Show all',
  sessions: '{n} connected {n|session|sessions}',
  none: 'No applications detected at the usual paths.',
  followsDecisive:
    'An application is checked again when one of its key znodes changes, or on Refresh, unless its report is too large.',
  noneReadable: 'No applications detected in the znodes that this session can read.',
};
