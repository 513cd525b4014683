/** The configuration keys for directories, ports, timeouts and load limits. */

import {
  defineDecimalConfigKey,
  defineBooleanConfigKey,
  defineHexIntegerConfigKey,
  definePortConfigKey,
  defineTextConfigKey,
  defineIntegerConfigKey,
  defineIgnoredConfigKey,
  type ConfigKeyDefinition,
} from './key-definition.ts';

export const BASIC_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineTextConfigKey(
    'dataDir',
    null,
    'where the snapshots are, in `version-2`; also the logs, unless `dataLogDir` is set ([data-directory.md](data-directory.md))',
    { named: 'in file' },
  ),
  defineTextConfigKey('dataLogDir', null, 'where the transaction logs are; the audit log too', { named: 'in file' }),
  definePortConfigKey(
    'clientPort',
    null,
    '0: any free port. The server’s own line `server.N=...;[address:]port` may say it instead, also that of the only server; it counts then, with its address, and a `clientPort` that says something else is refused',
    { named: 'in file' },
  ),
  defineTextConfigKey('clientPortAddress', null, 'one address; without it, all', { named: 'in file' }),
  defineIntegerConfigKey('clientPortListenBacklog', '-1', '-1: what the system does by itself', {
    min: -1,
    named: 'in file',
  }),
  definePortConfigKey('secureClientPort', null, 'TLS; may stand in place of `clientPort`', { named: 'in file' }),
  defineTextConfigKey('secureClientPortAddress', null, 'one address; without it, all', { named: 'in file' }),
  defineBooleanConfigKey('client.portUnification', 'false', '`clientPort` accepts both TLS and plaintext clients'),
  defineIntegerConfigKey('tickTime', '3000', 'ms', { min: 1, named: 'in file' }),
  defineIntegerConfigKey('minSessionTimeout', '-1', 'ms; -1: two ticks', { min: -1, named: 'in file' }),
  defineIntegerConfigKey('maxSessionTimeout', '-1', 'ms; -1: twenty ticks', { min: -1, named: 'in file' }),
  defineBooleanConfigKey(
    'localSessionsEnabled',
    'false',
    'on members of an ensemble: sessions begin without a transaction, and their server alone knows of them ([below](#local-sessions)). A server standing alone does not ask, nor does Apache’s',
    { named: 'in file' },
  ),
  defineBooleanConfigKey(
    'localSessionsUpgradingEnabled',
    'false',
    'they become the whole ensemble’s when they create an ephemeral node; otherwise that is refused',
    { named: 'in file' },
  ),
];

export const LIMIT_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineIntegerConfigKey('maxClientCnxns', '60', 'connections from one address, for each port; 0 or less: no limit', {
    named: 'in file',
  }),
  defineHexIntegerConfigKey('maxCnxns', '0', 'connections in all; 0: no limit', { min: 0 }),
  defineHexIntegerConfigKey(
    'jute.maxbuffer',
    '1048575',
    'bytes of a request, also as `0x200000`; the property has no `zookeeper.` before it. Apache’s server does not see it in zoo.cfg, ours does',
    { min: 1, named: 'both' },
  ),
  defineIgnoredConfigKey(
    'jute.maxbuffer.extrasize',
    null,
    'entries of the log may be as long as `jute.maxbuffer` and their own fields need',
  ),
  defineHexIntegerConfigKey(
    'globalOutstandingLimit',
    '1000',
    'requests in hand above which connections with requests of their own are not read. The voters of an ensemble have it together: of three each takes half, of five a quarter; an observer has all of it',
    { min: 1 },
  ),
  defineHexIntegerConfigKey('nio.sessionlessCnxnTimeout', '10000', 'ms that a connection may be without a session', {
    min: 1,
  }),
  defineHexIntegerConfigKey('largeRequestThreshold', '-1', 'bytes from which a request is large; -1: none is', {
    min: -1,
  }),
  defineHexIntegerConfigKey('largeRequestMaxBytes', '104857600', 'bytes of large requests at one time', { min: 1 }),
  defineHexIntegerConfigKey('multiRead.maxOps', '1000', 'operations in one `multiRead`; 0 or less: no limit'),
  defineHexIntegerConfigKey(
    'multiRead.maxResponseBytes',
    '67108864',
    'bytes of data and child names in the response to one `multiRead`; 0 or less: no limit',
  ),
  defineHexIntegerConfigKey('request_throttle_max_requests', '0', 'requests in the stages at one time; 0: no limit', {
    min: 0,
  }),
  defineHexIntegerConfigKey('request_throttle_stall_time', '100', 'ms', { min: 1 }),
  defineBooleanConfigKey('request_throttle_drop_stale', 'true', ''),
  defineBooleanConfigKey('request_stale_connection_check', 'true', ''),
  defineBooleanConfigKey('request_stale_latency_check', 'false', ''),
  defineHexIntegerConfigKey(
    'throttled_op_wait_time',
    '0',
    'ms after which a waiting request is turned away; 0: never',
    {
      min: 0,
    },
  ),
  defineHexIntegerConfigKey('connection_throttle_tokens', '0', '0: off', { min: 0 }),
  defineHexIntegerConfigKey('connection_throttle_fill_time', '1', 'ms', { min: 1 }),
  defineHexIntegerConfigKey('connection_throttle_fill_count', '1', '', { min: 0 }),
  defineHexIntegerConfigKey('connection_throttle_freeze_time', '-1', 'ms; -1: no connection is randomly dropped', {
    min: -1,
  }),
  defineDecimalConfigKey('connection_throttle_drop_increase', '0.02', ''),
  defineDecimalConfigKey('connection_throttle_drop_decrease', '0.002', ''),
  defineDecimalConfigKey('connection_throttle_decrease_ratio', '0', ''),
  defineBooleanConfigKey('connection_throttle_weight_enabled', 'false', ''),
  defineHexIntegerConfigKey('connection_throttle_global_session_weight', '3', ''),
  defineHexIntegerConfigKey('connection_throttle_local_session_weight', '1', ''),
  defineHexIntegerConfigKey('connection_throttle_renew_session_weight', '2', ''),
  defineIgnoredConfigKey('request_throttler.shutdownTimeout', null, 'stopping waits for what has begun, and no longer'),
  defineIgnoredConfigKey('nio.numSelectorThreads', null, 'one thread serves all connections'),
  defineIgnoredConfigKey('nio.numWorkerThreads', null, 'likewise'),
  defineIgnoredConfigKey('nio.directBufferBytes', null, 'likewise'),
  defineIgnoredConfigKey('nio.shutdownTimeout', null, 'likewise'),
  defineIgnoredConfigKey('serverCnxnFactory', null, 'TLS and plain clients come through the same code'),
  defineIntegerConfigKey('netty.server.outstandingHandshake.limit', '0', 'TLS handshakes at one time; 0: no limit'),
  defineIgnoredConfigKey(
    'netty.server.earlyDropSecureConnectionHandshakes',
    null,
    'no handshake is begun without a place for the connection',
  ),
  defineIgnoredConfigKey(
    'netty.advancedFlowControl.enabled',
    null,
    'it is always so: a connection that does not take its answers is not read',
  ),
  defineIgnoredConfigKey(
    'clientTcpKeepAlive',
    null,
    'a connection that keeps silent is closed after its session’s timeout in any case',
  ),
  defineIgnoredConfigKey('commitProcessor.numWorkerThreads', null, 'one thread'),
  defineIgnoredConfigKey('commitProcessor.maxReadBatchSize', null, 'likewise'),
  defineIgnoredConfigKey('commitProcessor.maxCommitBatchSize', null, 'likewise'),
  defineIgnoredConfigKey('commitProcessor.shutdownTimeout', null, 'likewise'),
  defineIgnoredConfigKey('maxResponseCacheSize', null, 'each answer is made from the tree'),
  defineIgnoredConfigKey(
    'maxGetChildrenResponseCacheSize',
    null,
    'the last 400 lists of children are kept, within 8 MiB',
  ),
  defineIgnoredConfigKey('intBufferStartingSizeBytes', null, 'buffers grow by themselves'),
];
