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
    'a snapshot after half of so many transactions, and up to as much again by chance',
    {
      min: 0,
    },
  ),
  defineHexIntegerConfigKey('snapSizeLimitInKb', '4194304', 'the same by bytes of log; 0 or less: by count only', {
    min: -1024,
  }),
  defineHexIntegerConfigKey('txnLogSizeLimitInKb', '-1', 'a log that has grown past it is followed by a new one', {
    min: -1,
  }),
  defineHexIntegerConfigKey('preAllocSize', '65536', 'KiB of room made ahead in a log; 0: none', { min: 0 }),
  defineYesNoConfigKey('forceSync', 'yes', '`no`: do not wait for the disk'),
  defineHexIntegerConfigKey(
    'fsync.warningthresholdms',
    '1000',
    'an fsync that takes longer is logged and counted; with and without `zookeeper.`',
    { min: 0, named: 'both' },
  ),
  defineIgnoredConfigKey(
    'flushDelay',
    null,
    'a sync begins as soon as the one before has ended, with all that came meanwhile',
  ),
  defineIgnoredConfigKey('maxWriteQueuePollTime', null, 'likewise'),
  defineIgnoredConfigKey('maxBatchSize', null, 'likewise; at most 1000 transactions for one sync'),
  defineIntegerConfigKey('autopurge.snapRetainCount', '3', 'at least 3', { named: 'in file' }),
  defineTextConfigKey(
    'autopurge.purgeInterval',
    '0',
    'hours, or with a unit as from 3.10 on: `90s`, `10m`, `2d`; 0 or less: off',
    {
      named: 'in file',
    },
  ),
  defineTextConfigKey(
    'snapshot.compression.method',
    null,
    '`gz`, `snappy`, or nothing. A word that Apache’s server takes for nothing is refused',
  ),
  defineBooleanConfigKey('snapshot.trust.empty', 'false', 'start from logs without a snapshot'),
  defineBooleanConfigKey(
    'serializeLastProcessedZxid.enabled',
    'true',
    'every snapshot ends with the last zxid, which servers before 3.9 pass over; `false`: none does, and `snapshot` and `restore` are off',
  ),
  defineBooleanConfigKey('digest.enabled', 'true', 'digests of the tree in log and snapshots, and their comparison'),
  defineBooleanConfigKey('closeSessionTxn.enabled', 'true', 'the end of a session names its ephemerals in the log'),
  defineRejectedConfigKey('datadir.autocreate', 'true', '`false` is'),
  defineRejectedConfigKey('db.autocreate', 'true', '`false` is'),
  defineRejectedConfigKey('testingonly.initialZxid', null, 'for Apache’s own tests'),
];

export const ZNODE_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineBooleanConfigKey('extendedTypesEnabled', 'false', 'TTL nodes'),
  defineIgnoredConfigKeyWithWarning(
    'emulate353TTLNodes',
    'false',
    'TTL nodes that a server of 3.5.3 made stay when their time is up',
  ),
  defineHexIntegerConfigKey(
    'znode.container.checkIntervalMs',
    '60000',
    'with and without `zookeeper.`; Apache’s server does not see it in zoo.cfg',
    { min: 1, named: 'both' },
  ),
  defineHexIntegerConfigKey('znode.container.maxPerMinute', '10000', 'likewise', { min: 1, named: 'both' }),
  defineHexIntegerConfigKey(
    'znode.container.maxNeverUsedIntervalMs',
    '0',
    'likewise; 0: containers that never had a child stay (3.10 takes them away after 5 minutes)',
    { min: 0, named: 'both' },
  ),
  defineBooleanConfigKey('enforceQuota', 'false', 'hard limits are'),
  defineYesNoConfigKey('skipACL', 'no', '`yes`: everybody may do everything'),
  defineIgnoredConfigKey('watchManagerName', null, 'there is one kind of watch table'),
  defineIgnoredConfigKey('bitHashCacheSize', null, 'likewise'),
  defineIgnoredConfigKey('watcherCleanThreadsNum', null, 'likewise'),
  defineIgnoredConfigKey('watcherCleanIntervalInSeconds', null, 'likewise'),
  defineIgnoredConfigKey('watcherCleanThreshold', null, 'likewise'),
  defineIgnoredConfigKey('maxInProcessingDeadWatchers', null, 'likewise'),
  defineBooleanConfigKey(
    'zooscope.existsNeedsRead',
    'true',
    'ours: `false` for `exists` without the right to read, as before 3.8.4',
  ),
  defineBooleanConfigKey(
    'zooscope.eventsNeedRead',
    'true',
    'ours: `false` for watch events without the right to read, as before 3.8.4',
  ),
  defineBooleanConfigKey(
    'zooscope.replayedEventsNeedRead',
    'true',
    'ours: `false` skips the READ check for the events that are replayed after a reconnect, as before 3.8.7 and 3.9.6',
  ),
];
