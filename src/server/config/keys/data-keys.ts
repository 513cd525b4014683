/** The configuration keys for the transaction log, snapshots and znodes. */

import {
  defineBooleanConfigKey,
  defineHexIntegerConfigKey,
  defineIgnoredConfigKeyWithWarning,
  defineRejectedConfigKey,
  defineTextConfigKey,
  defineIntegerConfigKey,
  defineIgnoredConfigKey,
  defineYesNoConfigKey,
  type ConfigKeyDefinition,
} from './key-definition.ts';

export const STORAGE_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineHexIntegerConfigKey(
    'snapCount',
    '100000',
    'Number of transactions between snapshots. The server picks a random number from 50% to 100% of this value.',
    {
      min: 0,
    },
  ),
  defineHexIntegerConfigKey(
    'snapSizeLimitInKb',
    '4194304',
    'Amount of transaction log data between snapshots, randomised like `snapCount`. 0 or less disables this limit.',
    {
      min: -1024,
    },
  ),
  defineHexIntegerConfigKey('txnLogSizeLimitInKb', '-1', 'Log size at which the server starts a new log file.', {
    min: -1,
  }),
  defineHexIntegerConfigKey('preAllocSize', '65536', 'KiB to preallocate in a log file. 0 disables preallocation.', {
    min: 0,
  }),
  defineYesNoConfigKey('forceSync', 'yes', '`no` acknowledges writes without waiting for fsync.'),
  defineHexIntegerConfigKey(
    'fsync.warningthresholdms',
    '1000',
    'The server logs and counts each fsync that takes longer than this value. The `zookeeper.` prefix is optional.',
    { min: 0, named: 'both' },
  ),
  defineIgnoredConfigKey('flushDelay', null, 'Each fsync starts as soon as the previous one finishes.'),
  defineIgnoredConfigKey('maxWriteQueuePollTime', null, ''),
  defineIgnoredConfigKey('maxBatchSize', null, 'Each fsync covers at most 1,000 transactions.'),
  defineIntegerConfigKey(
    'autopurge.snapRetainCount',
    '3',
    'Number of snapshots that a purge keeps. The minimum is 3.',
    { named: 'in file' },
  ),
  defineTextConfigKey(
    'autopurge.purgeInterval',
    '0',
    'In hours, or with a unit such as `90s`, `10m` or `2d`. 0 or less disables purging.',
    {
      named: 'in file',
    },
  ),
  defineTextConfigKey('snapshot.compression.method', null, 'Must be `gz`, `snappy` or empty.'),
  defineBooleanConfigKey('snapshot.trust.empty', 'false', 'Allows startup from transaction logs without a snapshot.'),
  defineBooleanConfigKey(
    'serializeLastProcessedZxid.enabled',
    'true',
    'Appends the last zxid to snapshots. Servers before 3.9 ignore that zxid. `false` also disables the AdminServer’s `snapshot` and `restore` commands.',
  ),
  defineBooleanConfigKey('digest.enabled', 'true', 'Records and verifies digests of the tree.'),
  defineBooleanConfigKey(
    'closeSessionTxn.enabled',
    'true',
    'Lists a session’s ephemeral znodes in its `closeSession` transaction.',
  ),
  defineRejectedConfigKey('datadir.autocreate', 'true', 'Must be `true`.'),
  defineRejectedConfigKey('db.autocreate', 'true', 'Must be `true`.'),
  defineRejectedConfigKey('testingonly.initialZxid', null, 'Used only by Apache ZooKeeper’s own tests.'),
];

export const ZNODE_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineBooleanConfigKey('extendedTypesEnabled', 'false', 'Enables TTL znodes.'),
  defineIgnoredConfigKeyWithWarning(
    'emulate353TTLNodes',
    'false',
    'TTL znodes created by ZooKeeper 3.5.3 do not expire.',
  ),
  defineHexIntegerConfigKey(
    'znode.container.checkIntervalMs',
    '60000',
    'The `zookeeper.` prefix is optional for all `znode.container` properties.',
    { min: 1, named: 'both' },
  ),
  defineHexIntegerConfigKey('znode.container.maxPerMinute', '10000', '', { min: 1, named: 'both' }),
  defineHexIntegerConfigKey(
    'znode.container.maxNeverUsedIntervalMs',
    '0',
    'With 0, containers that never had a child are kept. ZooKeeper 3.10 deletes such containers after 5 minutes.',
    { min: 0, named: 'both' },
  ),
  defineBooleanConfigKey('enforceQuota', 'false', 'Enforces hard quotas.'),
  defineYesNoConfigKey('skipACL', 'no', '`yes` disables all ACL checks.'),
  defineIgnoredConfigKey('watchManagerName', null, 'The watch manager is not configurable.'),
  defineIgnoredConfigKey('bitHashCacheSize', null, ''),
  defineIgnoredConfigKey('watcherCleanThreadsNum', null, ''),
  defineIgnoredConfigKey('watcherCleanIntervalInSeconds', null, ''),
  defineIgnoredConfigKey('watcherCleanThreshold', null, ''),
  defineIgnoredConfigKey('maxInProcessingDeadWatchers', null, ''),
  defineBooleanConfigKey(
    'zooscope.existsNeedsRead',
    'true',
    '`false` allows `exists` without READ permission, as in ZooKeeper before 3.8.4.',
  ),
  defineBooleanConfigKey(
    'zooscope.eventsNeedRead',
    'true',
    '`false` delivers watch events to clients without READ permission, as in ZooKeeper before 3.8.4.',
  ),
  defineBooleanConfigKey(
    'zooscope.replayedEventsNeedRead',
    'true',
    '`false` skips the READ check for events replayed after a reconnect, as in ZooKeeper before 3.8.7 and 3.9.6.',
  ),
];
