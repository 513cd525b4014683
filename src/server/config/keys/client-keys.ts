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
    'Stores snapshots and, by default, transaction logs in `version-2`. See [data directory](data-directory.md).',
    { named: 'in file' },
  ),
  defineTextConfigKey('dataLogDir', null, 'Stores the transaction logs and the audit log.', { named: 'in file' }),
  definePortConfigKey(
    'clientPort',
    null,
    '0 selects a free port. If this server’s `server.N` line includes a client address, that address is used. `clientPort` must then be omitted or match it.',
    { named: 'in file' },
  ),
  defineTextConfigKey('clientPortAddress', null, 'Defaults to all addresses.', { named: 'in file' }),
  defineIntegerConfigKey('clientPortListenBacklog', '-1', '-1 uses the system default.', {
    min: -1,
    named: 'in file',
  }),
  definePortConfigKey('secureClientPort', null, 'The TLS port, which can replace `clientPort`.', { named: 'in file' }),
  defineTextConfigKey('secureClientPortAddress', null, 'Defaults to all addresses.', { named: 'in file' }),
  defineBooleanConfigKey('client.portUnification', 'false', 'Accepts both TLS and plaintext clients on `clientPort`.'),
  defineIntegerConfigKey('tickTime', '3000', 'In milliseconds.', { min: 1, named: 'in file' }),
  defineIntegerConfigKey('minSessionTimeout', '-1', 'In milliseconds. -1 means 2 ticks.', {
    min: -1,
    named: 'in file',
  }),
  defineIntegerConfigKey('maxSessionTimeout', '-1', 'In milliseconds. -1 means 20 ticks.', {
    min: -1,
    named: 'in file',
  }),
  defineBooleanConfigKey('localSessionsEnabled', 'false', 'Enables [local sessions](#local-sessions) in an ensemble.', {
    named: 'in file',
  }),
  defineBooleanConfigKey(
    'localSessionsUpgradingEnabled',
    'false',
    'Makes a local session global when it creates an ephemeral znode.',
    { named: 'in file' },
  ),
];

export const LIMIT_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineIntegerConfigKey(
    'maxClientCnxns',
    '60',
    'Maximum connections per client address on each port. 0 or less means unlimited.',
    {
      named: 'in file',
    },
  ),
  defineHexIntegerConfigKey('maxCnxns', '0', 'Maximum total connections. 0 means unlimited.', { min: 0 }),
  defineHexIntegerConfigKey(
    'jute.maxbuffer',
    '1048575',
    'Maximum request size in bytes (decimal or hexadecimal). The property has no `zookeeper.` prefix.',
    { min: 1, named: 'both' },
  ),
  defineIgnoredConfigKey(
    'jute.maxbuffer.extrasize',
    null,
    'Transaction log entries can always exceed `jute.maxbuffer` by the size of their metadata.',
  ),
  defineHexIntegerConfigKey(
    'globalOutstandingLimit',
    '1000',
    'Above this many outstanding requests, the server stops reading from busy clients. Each of N voting members gets 1/(N-1) of the limit. Observers get the full limit.',
    { min: 1 },
  ),
  defineHexIntegerConfigKey(
    'nio.sessionlessCnxnTimeout',
    '10000',
    'Milliseconds that a connection may stay open without a session.',
    {
      min: 1,
    },
  ),
  defineHexIntegerConfigKey(
    'largeRequestThreshold',
    '-1',
    'Size in bytes at which a request counts as large. -1 disables the check.',
    {
      min: -1,
    },
  ),
  defineHexIntegerConfigKey('largeRequestMaxBytes', '104857600', 'Maximum total size of large requests in flight.', {
    min: 1,
  }),
  defineHexIntegerConfigKey(
    'multiRead.maxOps',
    '1000',
    'Maximum operations per `multiRead`. 0 or less means unlimited.',
  ),
  defineHexIntegerConfigKey(
    'multiRead.maxResponseBytes',
    '67108864',
    'Maximum bytes of data and child names per response. 0 or less means unlimited.',
  ),
  defineHexIntegerConfigKey('request_throttle_max_requests', '0', 'Maximum requests in progress. 0 means unlimited.', {
    min: 0,
  }),
  defineHexIntegerConfigKey('request_throttle_stall_time', '100', 'In milliseconds.', { min: 1 }),
  defineBooleanConfigKey('request_throttle_drop_stale', 'true', ''),
  defineBooleanConfigKey('request_stale_connection_check', 'true', ''),
  defineBooleanConfigKey('request_stale_latency_check', 'false', ''),
  defineHexIntegerConfigKey(
    'throttled_op_wait_time',
    '0',
    'Milliseconds after which a queued request is rejected. 0 means never.',
    {
      min: 0,
    },
  ),
  defineHexIntegerConfigKey('connection_throttle_tokens', '0', '0 disables connection throttling.', { min: 0 }),
  defineHexIntegerConfigKey('connection_throttle_fill_time', '1', 'In milliseconds.', { min: 1 }),
  defineHexIntegerConfigKey('connection_throttle_fill_count', '1', '', { min: 0 }),
  defineHexIntegerConfigKey(
    'connection_throttle_freeze_time',
    '-1',
    'In milliseconds. -1 disables random connection drops.',
    {
      min: -1,
    },
  ),
  defineDecimalConfigKey('connection_throttle_drop_increase', '0.02', ''),
  defineDecimalConfigKey('connection_throttle_drop_decrease', '0.002', ''),
  defineDecimalConfigKey('connection_throttle_decrease_ratio', '0', ''),
  defineBooleanConfigKey('connection_throttle_weight_enabled', 'false', ''),
  defineHexIntegerConfigKey('connection_throttle_global_session_weight', '3', ''),
  defineHexIntegerConfigKey('connection_throttle_local_session_weight', '1', ''),
  defineHexIntegerConfigKey('connection_throttle_renew_session_weight', '2', ''),
  defineIgnoredConfigKey('request_throttler.shutdownTimeout', null, 'Shutdown waits only for requests in progress.'),
  defineIgnoredConfigKey('nio.numSelectorThreads', null, 'The server is single-threaded.'),
  defineIgnoredConfigKey('nio.numWorkerThreads', null, ''),
  defineIgnoredConfigKey('nio.directBufferBytes', null, ''),
  defineIgnoredConfigKey('nio.shutdownTimeout', null, ''),
  defineIgnoredConfigKey(
    'serverCnxnFactory',
    null,
    'The server has one built-in listener for both TLS and plaintext clients.',
  ),
  defineIntegerConfigKey(
    'netty.server.outstandingHandshake.limit',
    '0',
    'Maximum concurrent TLS handshakes. 0 means unlimited.',
  ),
  defineIgnoredConfigKey(
    'netty.server.earlyDropSecureConnectionHandshakes',
    null,
    'Connection limits are always checked before the handshake.',
  ),
  defineIgnoredConfigKey('netty.advancedFlowControl.enabled', null, 'Flow control is always enabled.'),
  defineIgnoredConfigKey('clientTcpKeepAlive', null, 'Idle connections are closed after the session timeout.'),
  defineIgnoredConfigKey('commitProcessor.numWorkerThreads', null, 'The server is single-threaded.'),
  defineIgnoredConfigKey('commitProcessor.maxReadBatchSize', null, ''),
  defineIgnoredConfigKey('commitProcessor.maxCommitBatchSize', null, ''),
  defineIgnoredConfigKey('commitProcessor.shutdownTimeout', null, ''),
  defineIgnoredConfigKey('maxResponseCacheSize', null, 'Data responses are not cached.'),
  defineIgnoredConfigKey(
    'maxGetChildrenResponseCacheSize',
    null,
    'The server caches the last 400 child lists, up to 8 MiB.',
  ),
  defineIgnoredConfigKey('intBufferStartingSizeBytes', null, 'Buffers grow automatically.'),
];
