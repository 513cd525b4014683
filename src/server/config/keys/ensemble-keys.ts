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
    '`host:port:port[:role][;[host:]clientPort][;[host:]secureClientPort]`, see below. Also `group.N` and `weight.N`: quorums of groups, in any mixture with Apache’s servers',
    { of: 'ensemble', named: 'in file' },
  ),
  defineTextConfigKey(
    'dynamicConfigFile',
    null,
    'with it, `server.N`, `group.N` and `weight.N` stand there and not in zoo.cfg',
    {
      of: 'ensemble',
      named: 'in file',
    },
  ),
  defineIntegerConfigKey('initLimit', null, 'ticks', { min: 0, of: 'ensemble', named: 'in file' }),
  defineIntegerConfigKey('syncLimit', null, 'ticks', { min: 0, of: 'ensemble', named: 'in file' }),
  defineTextConfigKey('peerType', 'participant', '', { of: 'ensemble', named: 'in file' }),
  defineBooleanConfigKey('standaloneEnabled', 'true', '', { of: 'ensemble', named: 'in file' }),
  defineBooleanConfigKey(
    'reconfigEnabled',
    'false',
    'the same for all members, as with Apache’s servers: one without it leads nobody who has a later configuration. Alone: which of two errors `reconfig` gives',
    { named: 'in file' },
  ),
  defineIntegerConfigKey('connectToLearnerMasterLimit', '0', 'ticks to reach the leader; 0: `initLimit`', {
    min: 0,
    of: 'ensemble',
    named: 'in file',
  }),
  defineIntegerConfigKey('electionAlg', '3', 'others are refused', { of: 'ensemble', named: 'in file' }),
  defineIgnoredConfigKey(
    'syncEnabled',
    'true',
    'an observer always keeps log and snapshots, and so comes back by what it lacks',
  ),
  defineBooleanConfigKey('quorumListenOnAllIPs', 'false', '`true`: election and leader port are on every address', {
    of: 'ensemble',
    named: 'in file',
  }),
  defineIgnoredConfigKey('quorum.cnxn.threads.size', '20', 'one thread'),
  defineIgnoredConfigKey('multiAddress.reachabilityCheckEnabled', 'true', 'a member has one address'),
  defineIgnoredConfigKey('multiAddress.reachabilityCheckTimeoutMs', '1000', 'likewise'),
  defineConfigKeyRejectedIfEnabled('multiAddress.enabled', 'false', '`true` is', { named: 'in file' }),
  defineBooleanConfigKey(
    'readonlymode.enabled',
    null,
    'a property only, without `zookeeper.` before it: `true`: without a leader for two seconds (or a tick, if that is longer) members serve clients that may read only, see below. It also allows the word `isro`. A server alone always has its quorum',
    { of: 'ensemble', named: 'alone' },
  ),
  definePortConfigKey(
    'observerMasterPort',
    null,
    'followers take observers on this port, and observers go to followers instead of the leader: to the next one when one is gone. The same port for all members. Secured as the leader port is',
    { of: 'ensemble' },
  ),
  defineConfigKeyRejectedIfEnabled(
    'oraclePath',
    null,
    'a file would let one of two servers commit alone, and nothing would keep the other from doing the same',
    { named: 'in file' },
  ),
  defineIgnoredConfigKey('tcpKeepAlive', null, 'members ping each other'),
];

export const REPLICATION_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineHexIntegerConfigKey('cnxTimeout', '5000', 'ms to reach another member for elections', {
    min: 1,
    of: 'ensemble',
  }),
  defineHexIntegerConfigKey(
    'quorumCnxnTimeoutMs',
    '-1',
    'ms that whoever connects for elections may take to say who it is; below 1: `syncLimit` ticks',
    { min: -1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'electionPortBindRetry',
    '3',
    'so often the election port is tried, a second apart; 0: without end',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineHexIntegerConfigKey(
    'fastleader.minNotificationInterval',
    '200',
    'ms after which a vote that nobody answers is told again; doubled each time',
    { min: 1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey('fastleader.maxNotificationInterval', '60000', 'ms: the longest of these times', {
    min: 1,
    of: 'ensemble',
  }),
  defineHexIntegerConfigKey(
    'leader.maxTimeToWaitForEpoch',
    '-1',
    'ms after which a leader without a quorum gives up when one of those that elected it looks again; below 0: it waits for `initLimit`',
    { min: -1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey('leaderConnectDelayDuringRetryMs', '100', 'ms between tries to reach the leader', {
    min: 0,
    of: 'ensemble',
  }),
  defineYesNoConfigKey(
    'leaderServes',
    'yes',
    '`no`: a leader takes no clients and answers only `ruok` and `isro`; AdminServer shows it',
    { of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'leader.maxConcurrentSnapSyncs',
    '10',
    'learners that are sent snapshots at one time before an observer is turned away',
    { min: 1, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey('leader.maxConcurrentDiffSyncs', '100', 'likewise of those that are sent transactions', {
    min: 1,
    of: 'ensemble',
  }),
  defineHexIntegerConfigKey(
    'commitLogCount',
    '500',
    'committed transactions kept in memory for learners that come back; at least 500',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineDecimalConfigKey(
    'snapshotSizeFactor',
    '0.33',
    'what is read from the log for one learner, as a part of the newest snapshot; below 0: nothing, above 1: the default. Without the key it is at least 4 MiB',
    { of: 'ensemble' },
  ),
  defineBooleanConfigKey('forceSnapshotSync', 'false', '`true`: learners always get a snapshot; for tests', {
    of: 'ensemble',
  }),
  defineHexIntegerConfigKey(
    'observer.election.DelayMs',
    '200',
    'ms that an observer waits at most, by chance, before it looks for a leader again',
    { min: 0, of: 'ensemble' },
  ),
  defineHexIntegerConfigKey(
    'observer.reconnectDelayMs',
    '0',
    'ms that it waits at most, by chance, before it connects to the leader',
    {
      min: 0,
      of: 'ensemble',
    },
  ),
  defineIgnoredConfigKey('observer.syncEnabled', null, 'see `syncEnabled`'),
  defineIgnoredConfigKey(
    'observerMaster.sizeLimit',
    null,
    'what an observer lacks comes from the transactions that are kept for everybody, in memory and on disk',
  ),
  defineIgnoredConfigKey('leader.nodelay', null, 'packets are never held back'),
  defineIgnoredConfigKey('follower.nodelay', null, 'likewise'),
  defineIgnoredConfigKey('leader.closeSocketAsync', null, 'nothing waits for a socket to close'),
  defineIgnoredConfigKey('learner.closeSocketAsync', null, 'likewise'),
  defineIgnoredConfigKey('learner.asyncSending', null, 'it is always so'),
  defineIgnoredConfigKey(
    'follower.skipLearnerRequestToNextProcessor',
    null,
    'requests take the shortest way in any case',
  ),
  defineIgnoredConfigKey('forward_learner_requests_to_commit_processor_disabled', null, 'likewise'),
  defineIgnoredConfigKey('leader.ackLoggingFrequency', null, 'acknowledgements are not logged'),
  defineIgnoredConfigKey('messageTracker.Enabled', null, 'for looking into Apache’s servers'),
  defineIgnoredConfigKey('messageTracker.BufferSize', null, 'likewise'),
  defineIgnoredConfigKey('test.allowDiscontinuousProposals', null, 'for Apache’s own tests'),
];
