/** The configuration keys for ensemble membership, leader election and replication. */

import {
  defineDecimalConfigKey,
  defineBooleanConfigKey,
  defineHexIntegerConfigKey,
  definePortConfigKey,
  defineConfigKeyRejectedIfEnabled,
  defineTextConfigKey,
  defineIntegerConfigKey,
  defineIgnoredConfigKey,
  defineYesNoConfigKey,
  type ConfigKeyDefinition,
} from './key-definition.ts';

export const ENSEMBLE_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineTextConfigKey(
    'server.N',
    null,
    '`host:port:port[:role][;[host:]clientPort][;[host:]secureClientPort]`. Hierarchical quorums (`group.N`, `weight.N`) are also supported.',
    { of: 'ensemble', named: 'in file' },
  ),
  defineTextConfigKey(
    'dynamicConfigFile',
    null,
    'If set, the `server.N`, `group.N` and `weight.N` lines must be in the dynamic configuration file.',
    {
      of: 'ensemble',
      named: 'in file',
    },
  ),
  defineIntegerConfigKey('initLimit', null, 'In ticks.', { min: 0, of: 'ensemble', named: 'in file' }),
  defineIntegerConfigKey('syncLimit', null, 'In ticks.', { min: 0, of: 'ensemble', named: 'in file' }),
  defineTextConfigKey('peerType', 'participant', '', { of: 'ensemble', named: 'in file' }),
  defineBooleanConfigKey('standaloneEnabled', 'true', '', { of: 'ensemble', named: 'in file' }),
  defineBooleanConfigKey(
    'reconfigEnabled',
    'false',
    'Must be the same on all members. If `false`, this server cannot lead members that have a newer configuration.',
    { named: 'in file' },
  ),
  defineIntegerConfigKey(
    'connectToLearnerMasterLimit',
    '0',
    'Ticks allowed for connecting to the leader. 0 uses `initLimit`.',
    {
      min: 0,
      of: 'ensemble',
      named: 'in file',
    },
  ),
  defineIntegerConfigKey('electionAlg', '3', 'Must be 3.', { of: 'ensemble', named: 'in file' }),
  defineIgnoredConfigKey('syncEnabled', 'true', 'Observers always write transaction logs and snapshots.'),
  defineBooleanConfigKey('quorumListenOnAllIPs', 'false', 'Opens the election and quorum ports on all addresses.', {
    of: 'ensemble',
    named: 'in file',
  }),
  defineIgnoredConfigKey('quorum.cnxn.threads.size', '20', 'The server is single-threaded.'),
  defineIgnoredConfigKey('multiAddress.reachabilityCheckEnabled', 'true', 'Each member has one address.'),
  defineIgnoredConfigKey('multiAddress.reachabilityCheckTimeoutMs', '1000', 'Each member has one address.'),
  defineConfigKeyRejectedIfEnabled('multiAddress.enabled', 'false', 'Must be `false`.', { named: 'in file' }),
  defineBooleanConfigKey(
    'readonlymode.enabled',
    null,
    'Enables [read-only mode](#read-only-mode) and `isro`. System property only, without the `zookeeper.` prefix.',
    { of: 'ensemble', named: 'alone' },
  ),
  definePortConfigKey(
    'observerMasterPort',
    null,
    'Observers connect to followers on this port instead of to the leader. Must be the same on all members. Uses the quorum port’s security settings.',
    { of: 'ensemble' },
  ),
  defineConfigKeyRejectedIfEnabled(
    'oraclePath',
    null,
    'Oracle quorums are unsafe, because the two servers of such an ensemble could commit writes independently.',
    { named: 'in file' },
  ),
  defineIgnoredConfigKey('tcpKeepAlive', null, 'Members use pings to detect dead connections.'),
];

export const REPLICATION_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineHexIntegerConfigKey('cnxTimeout', '5000', 'Timeout for opening an election connection, in milliseconds.', {
    min: 1,
    of: 'ensemble',
  }),
  defineHexIntegerConfigKey(
    'quorumCnxnTimeoutMs',
    '-1',
    'Milliseconds to wait for a peer’s ID on the election port. 0 or less uses `syncLimit`.',
    { min: -1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'electionPortBindRetry',
    '3',
    'Number of attempts to bind the election port, one second apart. 0 means unlimited.',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineHexIntegerConfigKey(
    'fastleader.minNotificationInterval',
    '200',
    'Milliseconds before an unanswered vote is resent. The interval doubles each time.',
    { min: 1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'fastleader.maxNotificationInterval',
    '60000',
    'Maximum interval between resent votes, in milliseconds.',
    {
      min: 1,
      of: 'ensemble',
    },
  ),
  defineHexIntegerConfigKey(
    'leader.maxTimeToWaitForEpoch',
    '-1',
    'Milliseconds that a new leader waits for a quorum. After that, the leader steps down if one of its voters starts a new election. Negative values use `initLimit`.',
    { min: -1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'leaderConnectDelayDuringRetryMs',
    '100',
    'Delay between attempts to connect to the leader.',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineYesNoConfigKey(
    'leaderServes',
    'yes',
    'With `no`, the leader accepts no clients and responds only to `ruok`, `isro` and the AdminServer.',
    { of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'leader.maxConcurrentSnapSyncs',
    '10',
    'When this many SNAP syncs are in progress, the leader rejects further observers.',
    { min: 1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'leader.maxConcurrentDiffSyncs',
    '100',
    'When this many DIFF syncs are in progress, the leader rejects further observers.',
    {
      min: 1,
      of: 'ensemble',
    },
  ),
  defineHexIntegerConfigKey(
    'commitLogCount',
    '500',
    'Number of committed transactions kept in memory for syncing learners. The minimum is 500.',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineDecimalConfigKey(
    'snapshotSizeFactor',
    '0.33',
    'Maximum log size to read for a DIFF sync, as a fraction of the latest snapshot’s size. Negative values disable reading the log, and values above 1 use the default. If unset, the limit is at least 4 MiB.',
    { of: 'ensemble' },
  ),
  defineBooleanConfigKey('forceSnapshotSync', 'false', 'Always syncs learners with a snapshot. Intended for tests.', {
    of: 'ensemble',
  }),
  defineHexIntegerConfigKey(
    'observer.election.DelayMs',
    '200',
    'Maximum random delay before an observer looks for a new leader.',
    { min: 0, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'observer.reconnectDelayMs',
    '0',
    'Maximum random delay before an observer connects to the leader.',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineIgnoredConfigKey('observer.syncEnabled', null, 'See `syncEnabled`.'),
  defineIgnoredConfigKey(
    'observerMaster.sizeLimit',
    null,
    'Observers sync from the regular commit log and transaction logs.',
  ),
  defineIgnoredConfigKey('leader.nodelay', null, 'Packets are always sent immediately.'),
  defineIgnoredConfigKey('follower.nodelay', null, ''),
  defineIgnoredConfigKey('leader.closeSocketAsync', null, 'Sockets are always closed asynchronously.'),
  defineIgnoredConfigKey('learner.closeSocketAsync', null, ''),
  defineIgnoredConfigKey('learner.asyncSending', null, 'Learners always send packets asynchronously.'),
  defineIgnoredConfigKey(
    'follower.skipLearnerRequestToNextProcessor',
    null,
    'Requests from learners always skip the request processors that they do not need.',
  ),
  defineIgnoredConfigKey('forward_learner_requests_to_commit_processor_disabled', null, ''),
  defineIgnoredConfigKey('leader.ackLoggingFrequency', null, 'Acknowledgements are not logged.'),
  defineIgnoredConfigKey('messageTracker.Enabled', null, 'Message tracking is not implemented.'),
  defineIgnoredConfigKey('messageTracker.BufferSize', null, ''),
  defineIgnoredConfigKey('test.allowDiscontinuousProposals', null, 'Used only by Apache ZooKeeper’s own tests.'),
];
