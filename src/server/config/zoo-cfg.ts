/**
 * Parses and validates the zoo.cfg of a standalone server, together with its -D properties (QuorumPeerConfig).
 * Unsupported settings are rejected, never silently ignored.
 */

import { ConfigError } from './config-error.ts';
import { parseJavaProperties } from './java-properties.ts';
import { getConfigKeyDefinition } from './keys/key-registry.ts';
import { parseConfigBoolean, parseConfigDurationMs, parseConfigInteger } from './value-parsers.ts';

/** System properties by their Java names, such as `zookeeper.snapCount` and `jute.maxbuffer`. */
export type JavaProperties = ReadonlyMap<string, string>;

export interface ZooCfg {
  readonly dataDir: string;
  /** The directory of the transaction logs. Defaults to dataDir. */
  readonly dataLogDir: string;
  readonly tickMs: number;
  /** The plaintext client port, or -1 if there is none. In that case a secure port is required. */
  readonly clientPort: number;
  /** The address to bind the plaintext port to, or null for all addresses. */
  readonly clientPortAddress: string | null;
  /** The TLS client port, or -1 if there is none. */
  readonly secureClientPort: number;
  /** The address to bind the TLS port to, or null for all addresses. */
  readonly secureClientPortAddress: string | null;
  /** The listen backlog, or -1 for the system default. */
  readonly clientPortListenBacklog: number;
  /** The maximum number of connections from one address, or 0 for no limit. */
  readonly maxClientCnxns: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  readonly snapRetainCount: number;
  /** The interval between purges of old snapshots and logs, or 0 to disable purging. */
  readonly purgeIntervalMs: number;
  readonly reconfigEnabled: boolean;
  /** Whether sessions start as local sessions, which need no transaction. A standalone server ignores this setting. */
  readonly localSessionsEnabled: boolean;
  /** Whether a local session becomes global when it creates an ephemeral znode. If false, that request is rejected. */
  readonly localSessionsUpgradingEnabled: boolean;
  /**
   * The Java system properties. They combine the -D options with every other zoo.cfg key, stored as `zookeeper.<key>`.
   * If both set a property, zoo.cfg wins.
   */
  readonly properties: JavaProperties;
}

/**
 * The zoo.cfg keys that a standalone server does not support. They configure an ensemble or another unsupported
 * feature.
 */
const UNSUPPORTED_KEYS = new Set(['dynamicConfigFile', 'oraclePath']);
const UNSUPPORTED_PREFIXES = ['server.', 'group.', 'weight.'];
/** Flags for unsupported features. They are allowed in the file as long as they are false. */
const UNSUPPORTED_FLAGS = new Set(['multiAddress.enabled']);
/** Keys that only an ensemble uses. A standalone server still validates their values. */
const ENSEMBLE_NUMBERS = new Set([
  'initLimit',
  'syncLimit',
  'connectToLearnerMasterLimit',
  'quorum.cnxn.threads.size',
  'multiAddress.reachabilityCheckTimeoutMs',
]);
const ENSEMBLE_FLAGS = new Set([
  'standaloneEnabled',
  'syncEnabled',
  'quorumListenOnAllIPs',
  'multiAddress.reachabilityCheckEnabled',
]);

const PORT_RANGE = { min: 0, max: 65_535 };
const MIN_SNAP_RETAIN_COUNT = 3;
const MIN_INT32 = -0x8000_0000;

class ZooCfgReader {
  readonly #text: Map<string, string>;
  readonly seen = new Set<string>();

  constructor(text: Map<string, string>) {
    this.#text = text;
  }

  string(key: string): string | null {
    this.seen.add(key);
    const value = this.#text.get(key)?.trim();
    return value === undefined || value === '' ? null : value;
  }

  /** Reads an integer. An unset key returns its default, or NaN if it has no default. */
  integer(key: string, min = getConfigKeyDefinition(key).min ?? MIN_INT32): number {
    const text = this.string(key) ?? getConfigKeyDefinition(key).standard;
    return text === null ? Number.NaN : parseConfigInteger(key, text, { min });
  }

  flag(key: string): boolean {
    return parseConfigBoolean(key, this.string(key) ?? getConfigKeyDefinition(key).standard ?? 'false');
  }

  unreadEntries(): [string, string][] {
    return [...this.#text].filter(([key]) => !this.seen.has(key)).map(([key, value]) => [key, value.trim()]);
  }
}

/**
 * Options for parsing the zoo.cfg of an ensemble member. The caller parses the ensemble's settings, such as the
 * `server.N` lines, separately.
 */
export interface ZooCfgOptions {
  /** Returns true for keys that the caller handles, which this parser then ignores. */
  readonly elsewhere?: (key: string) => boolean;
  /** Whether clientPort may be missing, because the member's own `server.N` line can specify it. */
  readonly portElsewhere?: boolean;
}

/**
 * Parses the text of a zoo.cfg.
 *
 * @param defines The -D properties. As in Apache's server, a key in the file overrides the property of the same name.
 * @throws ConfigError if a setting is missing, invalid or unsupported.
 */
export function parseZooCfg(
  text: string,
  defines: JavaProperties = new Map(),
  { elsewhere = () => false, portElsewhere = false }: ZooCfgOptions = {},
): ZooCfg {
  const reader = new ZooCfgReader(new Map([...parseJavaProperties(text)].filter(([key]) => !elsewhere(key))));
  const cfg = readKeys(reader);
  const properties = new Map(defines);
  for (const [key, value] of reader.unreadEntries()) {
    rejectUnsupported(key, value);
    properties.set(key.startsWith('zookeeper.') ? key : `zookeeper.${key}`, value);
  }
  checkPorts(cfg, portElsewhere);
  return { ...cfg, properties };
}

/**
 * Returns the keys that are read directly as zoo.cfg settings. Any other key in zoo.cfg becomes a Java system property.
 */
export function listNativeZooCfgKeys(): readonly string[] {
  const reader = new ZooCfgReader(new Map([['dataDir', '/']]));
  readKeys(reader);
  return [...reader.seen, ...UNSUPPORTED_KEYS, ...UNSUPPORTED_FLAGS];
}

function describeMissingDataDir(reader: ZooCfgReader): string {
  const [misspelt] = [...reader.unreadEntries()].find(([key]) => key.toLowerCase() === 'datadir') ?? [];
  return misspelt === undefined
    ? 'dataDir is not set'
    : `dataDir is not set. Keys are case-sensitive, so rename ${misspelt} to dataDir`;
}

function readKeys(reader: ZooCfgReader): Omit<ZooCfg, 'properties'> {
  const dataDir = reader.string('dataDir');
  if (dataDir === null) throw new ConfigError(describeMissingDataDir(reader));
  const tickMs = reader.integer('tickTime');
  const minSessionTimeoutMs = orDefault(reader.integer('minSessionTimeout'), tickMs * 2);
  const maxSessionTimeoutMs = orDefault(reader.integer('maxSessionTimeout'), tickMs * 20);
  if (minSessionTimeoutMs > maxSessionTimeoutMs) {
    throw new ConfigError(
      `minSessionTimeout=${minSessionTimeoutMs}: must not be larger than maxSessionTimeout=${maxSessionTimeoutMs}`,
    );
  }
  const portText = reader.string('clientPort');
  const securePortText = reader.string('secureClientPort');
  const cfg = {
    dataDir,
    dataLogDir: reader.string('dataLogDir') ?? dataDir,
    tickMs,
    clientPort: portText === null ? -1 : parseConfigInteger('clientPort', portText, PORT_RANGE),
    clientPortAddress: reader.string('clientPortAddress'),
    secureClientPort: securePortText === null ? -1 : parseConfigInteger('secureClientPort', securePortText, PORT_RANGE),
    secureClientPortAddress: reader.string('secureClientPortAddress'),
    clientPortListenBacklog: reader.integer('clientPortListenBacklog'),
    // Like Apache's server, treat negative values as 0, which means no connection limit and no purging.
    maxClientCnxns: Math.max(0, reader.integer('maxClientCnxns')),
    minSessionTimeoutMs,
    maxSessionTimeoutMs,
    snapRetainCount: Math.max(MIN_SNAP_RETAIN_COUNT, reader.integer('autopurge.snapRetainCount')),
    purgeIntervalMs: Math.max(
      0,
      parseConfigDurationMs('autopurge.purgeInterval', reader.string('autopurge.purgeInterval') ?? '0', 'h'),
    ),
    reconfigEnabled: reader.flag('reconfigEnabled'),
    localSessionsEnabled: reader.flag('localSessionsEnabled'),
    localSessionsUpgradingEnabled: reader.flag('localSessionsUpgradingEnabled'),
  };
  checkEnsembleKeys(reader);
  return cfg;
}

function checkPorts(
  { clientPort, secureClientPort, secureClientPortAddress }: Omit<ZooCfg, 'properties'>,
  portElsewhere: boolean,
): void {
  if (secureClientPort < 0 && secureClientPortAddress !== null) {
    throw new ConfigError('secureClientPortAddress is set but secureClientPort is not set');
  }
  if (clientPort < 0 && secureClientPort < 0 && !portElsewhere) throw new ConfigError('clientPort is not set');
}

/** Returns the fallback if the value is -1, which selects the default. */
function orDefault(value: number, fallback: number): number {
  return value === -1 ? fallback : value;
}

function checkEnsembleKeys(reader: ZooCfgReader): void {
  for (const key of ENSEMBLE_NUMBERS) reader.integer(key, 0);
  for (const key of ENSEMBLE_FLAGS) reader.flag(key);
  const electionAlg = reader.string('electionAlg');
  if (electionAlg !== null && parseConfigInteger('electionAlg', electionAlg) !== 3) {
    throw new ConfigError(`electionAlg=${electionAlg}: only 3 is supported`);
  }
  const peerType = reader.string('peerType');
  if (peerType === null || peerType.toLowerCase() === 'participant') return;
  if (peerType.toLowerCase() === 'observer')
    throw new ConfigError('peerType=observer: not supported for a standalone server');
  throw new ConfigError(`peerType=${peerType}: must be participant or observer`);
}

function rejectUnsupported(key: string, value: string): void {
  if (UNSUPPORTED_FLAGS.has(key)) {
    if (parseConfigBoolean(key, value)) throw new ConfigError(`${key}=${value}: not supported yet`);
    return;
  }
  if (UNSUPPORTED_KEYS.has(key) || UNSUPPORTED_PREFIXES.some((start) => key.startsWith(start))) {
    throw new ConfigError(`${key}: not supported yet`);
  }
}
