/** What Apache's server takes as Java system properties, read and checked. */

import { ConfigError } from './config-error.ts';
import { KeyReader } from './keys/key-reader.ts';
import { AUTH_PROVIDER, SASL_PROVIDER_CLASS } from './provider-classes.ts';
import { readSecuritySettings, type SecuritySettings } from './security-settings.ts';
import { readThrottleSettings, type ThrottleSettings } from './throttle-settings.ts';
import type { Properties } from './zoo-cfg.ts';

export interface Settings {
  /** jute.maxbuffer: the longest request, in bytes. */
  readonly requestBytesMax: number;
  readonly globalOutstandingLimit: number;
  /** Connections in all; 0: no limit. */
  readonly connectionsMax: number;
  readonly sessionlessTimeoutMs: number;
  readonly snapCount: number;
  /** zookeeper.preAllocSize is in KiB; this is in bytes. */
  readonly preallocateBytes: number;
  /** A log above this size is followed by a new one; 0: only snapshots roll it. */
  readonly logBytesMax: number;
  readonly forceSync: boolean;
  /** A snapshot is also due after so many bytes of log; 0: only by count (snapSizeLimitInKb). */
  readonly snapshotLogBytes: number;
  /** snapshot.compression.method, as the name's ending. */
  readonly snapshotCompression: 'none' | 'gz' | 'snappy';
  /** fsync.warningthresholdms */
  readonly fsyncWarningMs: number;
  readonly trustEmptySnapshot: boolean;
  /** serializeLastProcessedZxid.enabled */
  readonly snapshotsEndWithZxid: boolean;
  readonly extendedTypes: boolean;
  readonly digestEnabled: boolean;
  readonly closeSessionPaths: boolean;
  readonly skipAcl: boolean;
  readonly enforceQuota: boolean;
  readonly superDigest: string | null;
  readonly digestAlgorithm: string;
  readonly digestAuthEnabled: boolean;
  /** authProvider.N names SASL: its ids may stand in ACLs. */
  readonly saslInAcls: boolean;
  /** letAnySaslUserDoX: an id in ACLs that stands for every SASL user. */
  readonly saslAnyUser: string | null;
  /** superUser and superUser.N: SASL users who may do everything. */
  readonly saslSuperUsers: ReadonlySet<string>;
  /** SASLAuthenticationProvider.superPassword: over the JAAS file's password of `super`. */
  readonly saslSuperPassword: string | null;
  /** sasl.serverconfig: the section of the JAAS file. */
  readonly saslSection: string;
  /** allowSaslFailedClients: whoever fails stays, without the identity. */
  readonly saslFailedMayStay: boolean;
  readonly containerCheckMs: number;
  readonly containerDeletesPerMinute: number;
  /** 0: containers that never had a child stay, as they do by default up to 3.9; 3.10 takes them away after 5 minutes. */
  readonly containerNeverUsedMs: number;
  /** Words that may be asked; `*` has become all of them. */
  readonly words: ReadonlySet<string> | 'all';
  readonly security: SecuritySettings;
  readonly throttle: ThrottleSettings;
  /** audit.enable: the audit log is on. */
  readonly audit: boolean;
  /** exists asks for READ, as Apache's servers do since 3.8.4 (zooscope.existsNeedsRead). */
  readonly existsNeedsRead: boolean;
  /** Watch events go only to those who may READ, as since 3.8.4 (zooscope.eventsNeedRead). */
  readonly eventsNeedRead: boolean;
  /** The events that setWatches replays also require READ (3.8.7, 3.9.6 and later). */
  readonly replayedEventsNeedRead: boolean;
  /** The maximum number of operations in a multiRead; 0 or less means no limit. */
  readonly multiReadMaxOps: number;
  /** The maximum size of the data and child names in a multiRead's response; 0 or less means no limit. */
  readonly multiReadMaxResponseBytes: number;
}

const KIB = 1024;

/**
 * Reads the properties that this server knows; others are left alone.
 *
 * @throws ConfigError naming the property and the value
 */
export function readSettings(properties: Properties): Settings {
  const keys = new KeyReader(properties, { byProperty: true });
  const whole = (key: string): number => keys.whole(key);
  const flag = (key: string): boolean => keys.flag(key);
  return {
    requestBytesMax: whole('jute.maxbuffer'),
    globalOutstandingLimit: whole('globalOutstandingLimit'),
    connectionsMax: whole('maxCnxns'),
    sessionlessTimeoutMs: whole('nio.sessionlessCnxnTimeout'),
    snapCount: Math.max(2, whole('snapCount')),
    preallocateBytes: whole('preAllocSize') * KIB,
    logBytesMax: whole('txnLogSizeLimitInKb') * KIB,
    forceSync: flag('forceSync'),
    snapshotLogBytes: Math.max(0, whole('snapSizeLimitInKb')) * KIB,
    snapshotCompression: readCompression(keys.text('snapshot.compression.method') ?? ''),
    fsyncWarningMs: whole('fsync.warningthresholdms'),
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
      ([name, value]) => AUTH_PROVIDER.test(name) && value.trim() === SASL_PROVIDER_CLASS,
    ),
    saslAnyUser: keys.text('letAnySaslUserDoX'),
    saslSuperUsers: new Set(
      [...properties].flatMap(([name, value]) => (/^zookeeper\.superUser(\.|$)/.test(name) ? [value] : [])),
    ),
    saslSuperPassword: keys.text('SASLAuthenticationProvider.superPassword'),
    saslSection: keys.text('sasl.serverconfig') ?? '',
    saslFailedMayStay: flag('allowSaslFailedClients'),
    containerCheckMs: whole('znode.container.checkIntervalMs'),
    containerDeletesPerMinute: whole('znode.container.maxPerMinute'),
    containerNeverUsedMs: whole('znode.container.maxNeverUsedIntervalMs'),
    words: readWords(keys.text('4lw.commands.whitelist'), flag('readonlymode.enabled')),
    security: readSecuritySettings(properties),
    throttle: readThrottleSettings(properties),
    audit: wantsAudit(properties),
    existsNeedsRead: flag('zooscope.existsNeedsRead'),
    eventsNeedRead: flag('zooscope.eventsNeedRead'),
    replayedEventsNeedRead: flag('zooscope.replayedEventsNeedRead'),
    multiReadMaxOps: whole('multiRead.maxOps'),
    multiReadMaxResponseBytes: whole('multiRead.maxResponseBytes'),
  };
}

/** @throws ConfigError naming the property and the value */
export function wantsAudit(properties: Properties): boolean {
  return new KeyReader(properties, { byProperty: true }).flag('audit.enable');
}

/** By SnapStream.StreamMode, which takes a word that it does not know for no compression; here it is a mistake. */
function readCompression(text: string): Settings['snapshotCompression'] {
  const value = text.trim();
  if (value === '' || value === 'checked') return 'none';
  if (value === 'gz' || value === 'snappy') return value;
  throw new ConfigError(`snapshot.compression.method=${text}: gz, snappy or nothing is needed`);
}

/** Two words may be asked whatever the list says (FourLetterCommands.isEnabled). */
function readWords(text: string | null, readOnlyMode: boolean): ReadonlySet<string> | 'all' {
  const words = (text ?? '')
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');
  return words.includes('*') ? 'all' : new Set([...words, 'srvr', ...(readOnlyMode ? ['isro'] : [])]);
}
