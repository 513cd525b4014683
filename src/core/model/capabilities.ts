/**
 * Describes what each kind of server supports. The client must not test a feature by sending its request, because
 * ZooKeeper and ClickHouse Keeper both close the connection on an unknown operation. So support is derived from the
 * version and other server information.
 */

import { Perms, type Acl } from './acl.ts';
import { ErrorCode } from './error-code.ts';
import { KeeperError, type TranslatableMessage } from './errors.ts';

/** The kind of server. `zookeeper` is Apache ZooKeeper or the embedded server, and `keeper` is ClickHouse Keeper. */
export type ServerProduct = 'zookeeper' | 'keeper';

export type Support = 'yes' | 'no' | 'unknown';

/** Behaviour that depends only on the product. */
export interface ServerTraits {
  /** The root of the subtree that the server maintains itself. */
  readonly systemPath: string;
  /** The znode that lists the members of the ensemble. */
  readonly configPath: string;
  /**
   * Whether the number of children ever created under a znode can be computed as `(cversion + numChildren) / 2`. That
   * number is also the next sequence number.
   */
  readonly cversionCountsChildren: boolean;
  /** Whether deleting a child changes the parent's `pzxid`. */
  readonly pzxidTracksDeletes: boolean;
  /** Whether a null value stays distinct from an empty one. */
  readonly storesNullData: boolean;
  /** Whether the upper 32 bits of a zxid are the epoch. */
  readonly zxidHasEpoch: boolean;
  /** Whether the top byte of a session id is the id of the server that created the session. */
  readonly sessionIdHasServerId: boolean;
  /** Whether a read renews the session. On a Keeper follower, only writes and pings do (ClickHouse issue 111102). */
  readonly readsRenewSession: boolean;
  /**
   * Whether the event of a recursive watch always has the path of the changed znode. Keeper can send the watched path
   * instead (ClickHouse issue 115475).
   */
  readonly recursiveEventsHaveExactPath: boolean;
}

export const SERVER_TRAITS: Readonly<Record<ServerProduct, ServerTraits>> = {
  zookeeper: {
    systemPath: '/zookeeper',
    configPath: '/zookeeper/config',
    cversionCountsChildren: true,
    pzxidTracksDeletes: true,
    storesNullData: true,
    zxidHasEpoch: true,
    sessionIdHasServerId: true,
    readsRenewSession: true,
    recursiveEventsHaveExactPath: true,
  },
  keeper: {
    systemPath: '/keeper',
    configPath: '/keeper/config',
    cversionCountsChildren: false,
    pzxidTracksDeletes: false,
    storesNullData: false,
    zxidHasEpoch: false,
    sessionIdHasServerId: false,
    readsRenewSession: false,
    recursiveEventsHaveExactPath: false,
  },
};

export const CLICKHOUSE_KEEPER_FLAGS_PATH = '/keeper/feature_flags';

export interface FeatureSupportRule {
  /** The name of the feature in error messages. It completes the sentence "The server does not support …". */
  readonly label: string;
  /** The first ZooKeeper release with this feature. Absent if every supported release has it. */
  readonly since?: string;
  /**
   * The bit in `/keeper/feature_flags` that announces the feature. If both this and `keeperSince` are absent, Keeper
   * does not support the feature.
   */
  readonly keeperFlag?: number;
  /** The first Keeper release with this feature, if the feature has no flag. */
  readonly keeperSince?: string;
  /**
   * Set if the feature creates a transaction. Transactions are replicated, so every member of the ensemble must then
   * support the feature.
   */
  readonly replicated?: true;
}

const RULES = {
  create2: { label: 'create2', since: '3.5', keeperFlag: 8, replicated: true },
  containers: { label: 'container znodes', since: '3.5', keeperFlag: 13, replicated: true },
  ttl: { label: 'TTL znodes', since: '3.5', keeperFlag: 12, replicated: true },
  reconfig: { label: 'reconfig', since: '3.5', replicated: true },
  removeWatches: { label: 'removing watches', since: '3.5', keeperFlag: 7 },
  multiRead: { label: 'multiRead', since: '3.6', keeperFlag: 1 },
  persistentWatches: { label: 'persistent watches', since: '3.6', keeperFlag: 7 },
  getEphemerals: { label: 'getEphemerals', since: '3.6' },
  getAllChildrenNumber: { label: 'getAllChildrenNumber', since: '3.6' },
  whoAmI: { label: 'whoAmI', since: '3.7' },
  // Before ZOOKEEPER-4466, a second watch on a path replaces the mode of the first.
  mixedWatchModes: { label: 'watches of different modes on one znode', since: '3.9', keeperFlag: 7 },
  sasl: { label: 'SASL authentication' },
  quotas: { label: 'quotas' },
  // A server before 3.7 stores a hard quota, but does not enforce it.
  hardQuotas: { label: 'hard quotas', since: '3.7' },
  // Keeper accepts the following ACLs, but drops entries from them (fixupACL; ClickHouse pull requests 82755, 120265).
  otherAclSchemes: { label: 'ACL schemes other than world, auth and digest' },
  restrictedWorldAcl: { label: 'world:anyone with limited permissions', keeperSince: '25.7' },
  combinedOpenAcl: { label: 'world:anyone:cdrwa together with other ACL entries', keeperSince: '26.10' },
} as const satisfies Record<string, FeatureSupportRule>;

export type Feature = keyof typeof RULES;
export const FEATURE_SUPPORT_RULES: Readonly<Record<Feature, FeatureSupportRule>> = RULES;
export const SERVER_FEATURES = Object.keys(RULES) as readonly Feature[];

/** What a server has revealed about itself. A field is absent until it has been read. */
export interface ProbedServerProperties {
  readonly product: ServerProduct;
  /** The version from `srvr`, such as `3.8.0`. Null if the reply had none. */
  readonly version?: string | null;
  /** Whether `srvr` reported standalone mode. */
  readonly standalone?: boolean;
  /**
   * The state of `/zookeeper/config`. Since 3.5, this znode is empty on a standalone server, and lists the members in
   * an ensemble.
   */
  readonly configZnode?: 'missing' | 'empty' | 'present';
  /** The value of `/keeper/feature_flags`. Empty if that znode does not exist. */
  readonly keeperFlags?: Uint8Array;
  /** The lowest version among the other servers that answered `srvr`. Null if none did. */
  readonly oldestPeerVersion?: string | null;
}

export interface ServerCapabilities extends ServerTraits {
  readonly product: ServerProduct;
  /** The server version, such as `3.8.0`. Null if it is not known. */
  readonly version: string | null;
  readonly features: Readonly<Record<Feature, Support>>;
}

/** Compares the numbers at the start of two versions. A missing number counts as 0. */
export function compareVersions(a: string, b: string): number {
  const [left = [], right = []] = [a, b].map((text) => (/^[\d.]*/.exec(text)?.[0] ?? '').split('.').map(Number));
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const difference = (left[index] ?? 0) - (right[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

const isBefore = (version: string | null | undefined, other: string): boolean =>
  typeof version === 'string' && compareVersions(version, other) < 0;

/**
 * Extracts the product, version and mode from a `srvr` reply. Returns null if the server refused the command or is not
 * serving.
 */
export function parseSrvrProbeInfo(reply: string): ProbedServerProperties | null {
  const [, name, version] = /^(Zookeeper|ClickHouse Keeper) version: v?(\d+(?:\.\d+)+)/im.exec(reply) ?? [];
  if (name === undefined || version === undefined) return null;
  const product = name.toLowerCase() === 'zookeeper' ? 'zookeeper' : 'keeper';
  return { product, version, standalone: /^Mode: standalone/m.test(reply) };
}

export function deriveCapabilities(evidence: ProbedServerProperties): ServerCapabilities {
  const { product, version = null } = evidence;
  const derive = product === 'keeper' ? deriveKeeperSupport : deriveZooKeeperSupport;
  const entries = SERVER_FEATURES.map((feature) => [feature, derive(FEATURE_SUPPORT_RULES[feature], evidence)]);
  const features = Object.fromEntries(entries) as Record<Feature, Support>;
  return { product, version, ...SERVER_TRAITS[product], features };
}

function deriveZooKeeperSupport({ since, replicated }: FeatureSupportRule, evidence: ProbedServerProperties): Support {
  const { version = null, standalone = false, configZnode, oldestPeerVersion } = evidence;
  if (since === undefined) return 'yes';
  // A missing config znode means ZooKeeper 3.4. The exception is a standalone server, which may have been upgraded and
  // kept its 3.4 data. Check the znode before the version from `srvr`, because a load balancer may have sent `srvr` to
  // another server.
  if (configZnode === 'missing' && !standalone) return 'no';
  if (replicated === true && isBefore(oldestPeerVersion, since)) return 'no';
  if (version !== null) return isBefore(version, since) ? 'no' : 'yes';
  // The version is unknown, so use the config znode. An empty config znode proves 3.5 or later. A non-empty one proves
  // nothing, because a 3.4 follower can receive it in the snapshot of a newer leader.
  return configZnode === 'empty' && since === '3.5' ? 'yes' : 'unknown';
}

function deriveKeeperSupport(
  { keeperFlag, keeperSince }: FeatureSupportRule,
  evidence: ProbedServerProperties,
): Support {
  const { version, keeperFlags } = evidence;
  if (keeperSince !== undefined) {
    if (version === undefined) return 'unknown';
    return version === null || isBefore(version, keeperSince) ? 'no' : 'yes';
  }
  if (keeperFlag === undefined) return 'no';
  if (keeperFlags === undefined) return 'unknown';
  return ((keeperFlags[keeperFlag >> 3] ?? 0) & (0x80 >> (keeperFlag & 7))) === 0 ? 'no' : 'yes';
}

/** The features that a server needs to store this ACL unchanged. */
export function listFeaturesRequiredByAcl(acl: readonly Acl[]): Feature[] {
  return acl.flatMap(({ id: { scheme }, perms }): Feature[] => {
    if (scheme !== 'world') return scheme === 'auth' || scheme === 'digest' ? [] : ['otherAclSchemes'];
    if (perms !== Perms.ALL) return ['restrictedWorldAcl'];
    return acl.length > 1 ? ['combinedOpenAcl'] : [];
  });
}

const ACL_FEATURES: readonly Feature[] = ['otherAclSchemes', 'restrictedWorldAcl', 'combinedOpenAcl'];

/**
 * Returns the product and version of the server that lacks a feature, such as `ZooKeeper 3.4.14`. That server may be an
 * older member of the ensemble, and not the server that the client is connected to.
 */
export function describeServerLackingFeature(feature: Feature, evidence: ProbedServerProperties): string {
  const { product, version = null, configZnode, oldestPeerVersion } = evidence;
  if (product === 'keeper') return `ClickHouse Keeper ${version ?? ''}`.trimEnd();
  const { since = '0' } = FEATURE_SUPPORT_RULES[feature];
  const older = [version, oldestPeerVersion].find((each) => isBefore(each, since));
  return `ZooKeeper ${older ?? (configZnode === 'missing' ? '3.4' : '')}`.trimEnd();
}

/**
 * Thrown by the client, without sending the request, if the server does not support that request. The error has the
 * same code that a server would return.
 */
export class UnsupportedError extends KeeperError {
  readonly feature: Feature;
  readonly reason: TranslatableMessage;

  constructor(feature: Feature, evidence: ProbedServerProperties, path: string | null = null) {
    super(ACL_FEATURES.includes(feature) ? ErrorCode.InvalidAcl : ErrorCode.Unimplemented, path);
    const server = describeServerLackingFeature(feature, evidence);
    this.feature = feature;
    this.reason = { key: `reason.unsupported.${feature}`, params: { server } };
    this.message = `${server} does not support ${FEATURE_SUPPORT_RULES[feature].label}${describeRemedy(feature, evidence)}`;
    if (path !== null) this.message += `: ${path}`;
  }
}

function describeRemedy(feature: Feature, { product }: ProbedServerProperties): string {
  const { since, keeperSince, keeperFlag, replicated } = FEATURE_SUPPORT_RULES[feature];
  if (product === 'zookeeper')
    return ` (${replicated === true ? 'every server must run' : 'requires'} ${since} or later)`;
  if (keeperSince !== undefined) return ` (requires ${keeperSince} or later)`;
  return keeperFlag === undefined ? '' : ' (the feature flag is disabled)';
}
