/** Reads and validates the settings that Apache's server takes from Java system properties. */

import { ConfigError } from './config-error.ts';
import { ConfigKeyReader } from './keys/key-reader.ts';
import { AUTH_PROVIDER_KEY_PATTERN, SASL_PROVIDER_CLASS } from './provider-classes.ts';
import { readSecuritySettings, type SecuritySettings } from './security-settings.ts';
import { readThrottleSettings, type ThrottleSettings } from './throttle-settings.ts';
import type { JavaProperties } from './zoo-cfg.ts';

export interface ServerSettings {
  /** The maximum size of a request in bytes (jute.maxbuffer). */
  readonly juteMaxBuffer: number;
  readonly globalOutstandingLimit: number;
  /** The maximum total number of connections, or 0 for no limit. */
  readonly connectionsMax: number;
  readonly sessionlessTimeoutMs: number;
  readonly snapCount: number;
  /** The value of zookeeper.preAllocSize, converted from KiB to bytes. */
  readonly preallocateBytes: number;
  /** The size above which the transaction log is rolled over. If it is 0, the log rolls over only at snapshots. */
  readonly logBytesMax: number;
  readonly forceSync: boolean;
  /** The number of logged bytes that triggers a snapshot (snapSizeLimitInKb). If it is 0, only snapCount applies. */
  readonly snapshotLogBytes: number;
  /** The value of snapshot.compression.method, which is also the snapshot's file name extension. */
  readonly snapshotCompression: 'none' | 'gz' | 'snappy';
  /** An fsync that takes longer than this is logged as a warning (fsync.warningthresholdms). */
  readonly fsyncWarningMs: number;
  readonly trustEmptySnapshot: boolean;
  /** Whether snapshots end with the last processed zxid (serializeLastProcessedZxid.enabled). */
  readonly snapshotsEndWithZxid: boolean;
  readonly extendedTypes: boolean;
  readonly digestEnabled: boolean;
  readonly closeSessionPaths: boolean;
  readonly skipAcl: boolean;
  readonly enforceQuota: boolean;
  readonly superDigest: string | null;
  readonly digestAlgorithm: string;
  readonly digestAuthEnabled: boolean;
  /** Whether authProvider.N lists the SASL provider, which allows sasl ids in ACLs. */
  readonly saslInAcls: boolean;
  /** A special id for `sasl` ACL entries. An entry with this id applies to every SASL user (letAnySaslUserDoX). */
  readonly saslAnyUser: string | null;
  /** The SASL users that have all permissions (superUser and superUser.N). */
  readonly saslSuperUsers: ReadonlySet<string>;
  /** Overrides the password of the user `super` in the JAAS file (SASLAuthenticationProvider.superPassword). */
  readonly saslSuperPassword: string | null;
  /** The name of the server's section in the JAAS file (sasl.serverconfig). */
  readonly saslSection: string;
  /** Whether a client stays connected, unauthenticated, after a failed SASL login (allowSaslFailedClients). */
  readonly saslFailedMayStay: boolean;
  readonly containerCheckMs: number;
  readonly containerDeletesPerMinute: number;
  /**
   * The age at which a container that never had a child is deleted, or 0 to keep it. Apache's default is 0 up to 3.9
   * and 5 minutes in 3.10.
   */
  readonly containerNeverUsedMs: number;
  /** The whitelisted four-letter commands. The wildcard `*` is represented as 'all'. */
  readonly words: ReadonlySet<string> | 'all';
  readonly security: SecuritySettings;
  readonly throttle: ThrottleSettings;
  /** Whether the audit log is enabled (audit.enable). */
  readonly audit: boolean;
  /** Whether `exists` requires READ permission, as in Apache's server since 3.8.4 (zooscope.existsNeedsRead). */
  readonly existsNeedsRead: boolean;
  /** Whether watch events require READ permission, as in Apache's server since 3.8.4 (zooscope.eventsNeedRead). */
  readonly eventsNeedRead: boolean;
  /**
   * After a reconnect, setWatches sends the events that the client has missed. If true, these events require READ
   * permission, as in Apache's server since 3.8.7 and 3.9.6.
   */
  readonly replayedEventsNeedRead: boolean;
  /** The maximum number of operations in a multiRead; 0 or less means no limit. */
  readonly multiReadMaxOps: number;
  /** The maximum size of the data and child names in a multiRead's response; 0 or less means no limit. */
  readonly multiReadMaxResponseBytes: number;
}

const KIB = 1024;

/**
 * Reads the properties that this server knows, and ignores all others.
 *
 * @throws ConfigError with a message that names the property and its value.
 */
export function readServerSettings(properties: JavaProperties): ServerSettings {
  const keys = new ConfigKeyReader(properties, { byProperty: true });
  const readNumber = (key: string): number => keys.number(key);
  const flag = (key: string): boolean => keys.flag(key);
  return {
    juteMaxBuffer: readNumber('jute.maxbuffer'),
    globalOutstandingLimit: readNumber('globalOutstandingLimit'),
    connectionsMax: readNumber('maxCnxns'),
    sessionlessTimeoutMs: readNumber('nio.sessionlessCnxnTimeout'),
    snapCount: Math.max(2, readNumber('snapCount')),
    preallocateBytes: readNumber('preAllocSize') * KIB,
    logBytesMax: readNumber('txnLogSizeLimitInKb') * KIB,
    forceSync: flag('forceSync'),
    snapshotLogBytes: Math.max(0, readNumber('snapSizeLimitInKb')) * KIB,
    snapshotCompression: readCompression(keys.text('snapshot.compression.method') ?? ''),
    fsyncWarningMs: readNumber('fsync.warningthresholdms'),
    snapshotsEndWithZxid: flag('serializeLastProcessedZxid.enabled'),
    trustEmptySnapshot: flag('snapshot.trust.empty'),
    extendedTypes: flag('extendedTypesEnabled'),
    digestEnabled: flag('digest.enabled'),
    closeSessionPaths: flag('closeSessionTxn.enabled'),
    skipAcl: flag('skipACL'),
    enforceQuota: flag('enforceQuota'),
    superDigest: keys.text('DigestAuthenticationProvider.superDigest'),
    digestAlgorithm: keys.text('DigestAuthenticationProvider.digestAlg') ?? '',
    digestAuthEnabled: flag('DigestAuthenticationProvider.enabled'),
    saslInAcls: [...properties].some(
      ([name, value]) => AUTH_PROVIDER_KEY_PATTERN.test(name) && value.trim() === SASL_PROVIDER_CLASS,
    ),
    saslAnyUser: keys.text('letAnySaslUserDoX'),
    saslSuperUsers: new Set(
      [...properties].flatMap(([name, value]) => (/^zookeeper\.superUser(\.|$)/.test(name) ? [value] : [])),
    ),
    saslSuperPassword: keys.text('SASLAuthenticationProvider.superPassword'),
    saslSection: keys.text('sasl.serverconfig') ?? '',
    saslFailedMayStay: flag('allowSaslFailedClients'),
    containerCheckMs: readNumber('znode.container.checkIntervalMs'),
    containerDeletesPerMinute: readNumber('znode.container.maxPerMinute'),
    containerNeverUsedMs: readNumber('znode.container.maxNeverUsedIntervalMs'),
    words: readCommandWhitelist(keys.text('4lw.commands.whitelist'), flag('readonlymode.enabled')),
    security: readSecuritySettings(properties),
    throttle: readThrottleSettings(properties),
    audit: isAuditEnabled(properties),
    existsNeedsRead: flag('zooscope.existsNeedsRead'),
    eventsNeedRead: flag('zooscope.eventsNeedRead'),
    replayedEventsNeedRead: flag('zooscope.replayedEventsNeedRead'),
    multiReadMaxOps: readNumber('multiRead.maxOps'),
    multiReadMaxResponseBytes: readNumber('multiRead.maxResponseBytes'),
  };
}

/**
 * Returns the value of audit.enable.
 *
 * @throws ConfigError if the value is not a valid boolean.
 */
export function isAuditEnabled(properties: JavaProperties): boolean {
  return new ConfigKeyReader(properties, { byProperty: true }).flag('audit.enable');
}

/**
 * Parses snapshot.compression.method (SnapStream.StreamMode). An unknown method is an error, whereas Apache's server
 * treats it as no compression.
 */
function readCompression(text: string): ServerSettings['snapshotCompression'] {
  const value = text.trim();
  if (value === '' || value === 'checked') return 'none';
  if (value === 'gz' || value === 'snappy') return value;
  throw new ConfigError(`snapshot.compression.method=${text}: must be gz, snappy or empty`);
}

/**
 * Parses 4lw.commands.whitelist. `srvr` is always allowed, and so is `isro` if read-only mode is enabled
 * (FourLetterCommands.isEnabled).
 */
function readCommandWhitelist(text: string | null, readOnlyMode: boolean): ReadonlySet<string> | 'all' {
  const words = (text ?? '')
    .split(',')
    .map((command) => command.trim())
    .filter((command) => command !== '');
  return words.includes('*') ? 'all' : new Set([...words, 'srvr', ...(readOnlyMode ? ['isro'] : [])]);
}
