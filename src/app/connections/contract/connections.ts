/** Defines the calls for saved connections (profiles) and open connections. */

import * as v from 'valibot';
import { READ_PURPOSES } from '#core/model/read-cost.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { isLoopback } from '#core/model/server-address.ts';
import {
  CONNECTION_PASSWORD_NAMES,
  AccessSettings,
  ConnectionPasswordName,
  CertificateReportSchema,
  createPlainTcpAccessSettings,
} from './access.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import {
  ConnectionRefSchema,
  CountSchema,
  FailureSchema,
  Int64Schema,
  KeyedMessageSchema,
} from '../../shared/contract/shapes.ts';
import { OfflineSourceMetadata } from '../../sources/contract/sources.ts';
import { EnsembleTarget } from './target.ts';

export const PROFILE_COLOURS = ['grey', 'red', 'orange', 'yellow', 'green', 'teal', 'blue', 'purple', 'pink'] as const;
export const PROFILE_ENVIRONMENTS = ['production', 'staging', 'development', 'local'] as const;
export type ProfileEnvironment = (typeof PROFILE_ENVIRONMENTS)[number];

/** One addAuth credential of a profile, without its secret. */
export const AuthEntrySchema = v.object({
  id: v.string(),
  scheme: v.string(),
  /** The user name, for the digest scheme. */
  user: v.string(),
  /** Whether a secret is stored for this credential. */
  hasSecret: v.boolean(),
});

const millisSchema = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

export const ConnectionProfile = v.object({
  id: v.string(),
  name: v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(200)),
  group: v.nullable(v.string()),
  colour: v.picklist(PROFILE_COLOURS),
  environment: v.picklist(PROFILE_ENVIRONMENTS),
  readOnly: v.boolean(),
  connectString: v.pipe(v.string(), v.trim(), v.minLength(1)),
  sessionTimeoutMs: millisSchema(1_000, 3_600_000),
  connectTimeoutMs: millisSchema(100, 600_000),
  /** Whether the client may connect to a read-only server that has lost its quorum. */
  canBeReadOnly: v.boolean(),
  /** The servers' jute.maxbuffer, in bytes. */
  juteMaxBuffer: v.pipe(v.number(), v.integer(), v.minValue(1024)),
  auth: v.array(AuthEntrySchema),
  /** The TLS, SASL and tunnel settings. A profile without this field uses plain TCP. */
  access: v.optional(AccessSettings, createPlainTcpAccessSettings),
  /** The names of the access passwords (TLS, SASL, SSH, proxy) that are stored for this profile. */
  keptSecrets: v.optional(v.array(ConnectionPasswordName), () => []),
  /** The ID of the local ensemble that this profile connects to, or null for any other profile. */
  labId: v.nullable(v.string()),
  lastOpenedMs: v.nullable(v.number()),
  /** Set if the environment of `zooscope serve` defines the profile. It is then never stored, and cannot be changed. */
  isConfigured: v.optional(v.boolean()),
});
export type ConnectionProfile = v.InferOutput<typeof ConnectionProfile>;

/**
 * A profile as the connection dialog submits it. `id` is null for a new profile. An omitted secret keeps its stored
 * value, and a null secret deletes it.
 */
export const ProfileDraft = v.object({
  ...v.omit(ConnectionProfile, ['id', 'auth', 'keptSecrets', 'labId', 'lastOpenedMs', 'isConfigured']).entries,
  id: v.nullable(v.string()),
  auth: v.array(
    v.object({
      id: v.nullable(v.string()),
      scheme: v.pipe(v.string(), v.minLength(1)),
      user: v.string(),
      secret: v.optional(v.nullable(v.string())),
    }),
  ),
  accessSecrets: v.optional(v.record(ConnectionPasswordName, v.nullable(v.string()))),
  /** The ID of saved credentials of this profile, whose password becomes the SASL password. */
  saslPasswordFrom: v.optional(v.string()),
});
export type ProfileDraft = v.InferOutput<typeof ProfileDraft>;

export const PROFILE_DEFAULTS = {
  name: '',
  group: null,
  colour: 'blue',
  environment: 'development',
  readOnly: false,
  connectString: '127.0.0.1:2181',
  sessionTimeoutMs: 30_000,
  connectTimeoutMs: 5_000,
  canBeReadOnly: false,
  juteMaxBuffer: 1_048_575,
  auth: [],
  access: createPlainTcpAccessSettings(),
} as const;

const ENVIRONMENT_COLOURS = { production: 'red', staging: 'yellow', development: 'blue', local: 'grey' } as const;

/** Returns the settings with which a connection in an environment starts, however it is created. */
export const getEnvironmentDefaults = (environment: ProfileEnvironment) =>
  ({ environment, colour: ENVIRONMENT_COLOURS[environment], readOnly: environment === 'production' }) as const;

/** Whether a new connection leads to another computer. Such a connection starts as production, to be safe. */
export function isRemoteEnsemble(connectString: string, usesTunnel: boolean): boolean {
  const parsed = tryParseConnectString(connectString);
  return usesTunnel || (parsed.ok && !parsed.target.servers.every(({ host }) => isLoopback(host)));
}

export const SessionStateSchema = v.picklist([
  'connecting',
  'connected',
  'connectedReadOnly',
  'expired',
  'authFailed',
  'closed',
]);

/** The differences between the ensemble's current configuration and the saved connect string. */
export const EnsembleMembershipDiff = v.object({
  /** A connect string for the current members. Null if the saved one is up to date or the members are unknown. */
  connectString: v.nullable(v.string()),
  /** The servers (`host:port`) that are in the ensemble but not in the saved connect string. */
  added: v.array(v.string()),
  removed: v.array(v.string()),
  /** The member host names that do not resolve on this machine and have no address override. */
  unknownNames: v.array(v.string()),
});
export type EnsembleMembershipDiff = v.InferOutput<typeof EnsembleMembershipDiff>;

/** The number of a session's ephemeral znodes, with the first few paths. */
const EphemeralSampleSchema = v.object({ count: CountSchema, first: v.array(v.string()) });

/**
 * The state of an open connection to an ensemble or to a file.
 *
 * When a session without ephemeral znodes expires, a new session replaces it automatically. If the expired session
 * owned ephemeral znodes, the connection stays expired until the user reopens or closes it.
 */
export const ConnectionState = v.object({
  connectionId: v.string(),
  /** Describes the open file and its capabilities. Absent for a live ensemble. */
  source: v.optional(OfflineSourceMetadata),
  profileId: v.string(),
  name: v.string(),
  colour: v.picklist(PROFILE_COLOURS),
  environment: v.picklist(PROFILE_ENVIRONMENTS),
  /**
   * The name of another saved connection that points to the same servers and is marked as production. If there is one,
   * this connection's `environment` is production too.
   */
  productionAlias: v.optional(v.string()),
  readOnly: v.boolean(),
  /** The time at which temporary write access ends and the connection is read-only again, in Unix ms. */
  writableUntilMs: v.optional(v.number()),
  /** `keeper` for ClickHouse Keeper, and absent for ZooKeeper. `SERVER_TRAITS` lists how the two differ. */
  product: v.optional(v.literal('keeper')),
  chroot: v.string(),
  /** Whether the chroot znode is missing. Nothing can be read until it is created. */
  chrootMissing: v.optional(v.boolean()),
  /** The servers that the session may connect to. They follow the ensemble's configuration, if that can be read. */
  servers: v.array(v.string()),
  ensemble: EnsembleMembershipDiff,
  state: SessionStateSchema,
  /** The server to which the session is connected, or was last connected. */
  server: v.nullable(v.string()),
  sessionId: Int64Schema,
  /** The logins of the session, as `scheme:user`, which may differ from the saved ones. Absent for a file and a viewer. */
  identities: v.optional(v.array(v.string())),
  sessionTimeoutMs: v.number(),
  lastZxid: Int64Schema,
  /** The cause of the current state. */
  reason: v.nullable(v.string()),
  reasonKeyed: v.optional(KeyedMessageSchema),
  sinceMs: v.number(),
  juteMaxBuffer: v.number(),
  /** Whether the saved profile has changed since the session opened. The changes apply to the next session. */
  outdated: v.boolean(),
  /** Absent for a file. */
  target: v.optional(EnsembleTarget),
  /** Whether the address has begun to lead to other data. Writes are then refused until the connection is reopened. */
  replaced: v.optional(v.boolean()),
  /** Whether the saved profile now has other servers, another route or another chroot. */
  retargeted: v.optional(v.boolean()),
  /**
   * Whether the user must act before the connection can succeed, for example by changing the settings or answering a
   * prompt.
   */
  needsUserAction: v.boolean(),
  /** Whether a new session may use a server in read-only mode. */
  acceptsReadOnlyServer: v.optional(v.boolean()),
  /** Whether the servers refuse every request, because they enforce a login that the session lacks. */
  lacksLogin: v.optional(v.boolean()),
  /** The ephemeral znodes that were created through this connection and deleted when its session expired. */
  lostEphemerals: v.optional(EphemeralSampleSchema),
  load: v.object({ inFlight: CountSchema, queued: CountSchema, watches: CountSchema }),
  totals: v.object({ requests: CountSchema, bytesOut: CountSchema, bytesIn: CountSchema }),
  /** Unlike `totals`, this includes the sessions of jobs. */
  traffic: v.optional(
    v.array(
      v.object({
        purpose: v.picklist(READ_PURPOSES),
        requests: CountSchema,
        bytesOut: CountSchema,
        bytesIn: CountSchema,
      }),
    ),
  ),
  /** Set while some large reads are withheld, because the connection to this server was lost during a large read. */
  largeReadLoss: v.optional(v.object({ server: v.string(), atMs: v.number(), reason: KeyedMessageSchema })),
  /** The huge child lists that jobs are about to request, or are waiting for. */
  hugeLists: v.optional(v.array(v.object({ message: KeyedMessageSchema, canCancel: v.boolean() }))),
});
export type ConnectionState = v.InferOutput<typeof ConnectionState>;

/** Describes what would be lost if the session were closed. Opening a new session would not bring these things back. */
export const SessionCloseImpact = v.object({
  /**
   * The session's ephemeral znodes. Servers before 3.6 cannot list them. For those servers, only the znodes created
   * through this connection are counted.
   */
  ephemerals: EphemeralSampleSchema,
  outdated: v.boolean(),
  retargeted: v.optional(v.boolean()),
  /** Whether another window keeps the session open. */
  isShownElsewhere: v.optional(v.boolean()),
});
export type SessionCloseImpact = v.InferOutput<typeof SessionCloseImpact>;

export const CONNECTION_TEST_STEPS = [
  'tunnel',
  'kubernetes',
  'proxy',
  'name',
  'socket',
  'tls',
  'session',
  'auth',
  'root',
] as const;

/** The message of a connection test step, as a translation key and its parameters. */
const ConnectionTestMessage = v.object({
  key: v.picklist([
    'address',
    'connected',
    'exception',
    'session',
    'accepted',
    'digest',
    'sasl',
    'kerberos',
    'children',
    'noAddress',
    'notTried',
    'endsBefore',
    'noServer',
    'noSession',
    'noCredentials',
    'refused',
  ]),
  values: v.record(v.string(), v.union([v.string(), v.number()])),
});
export type ConnectionTestMessage = v.InferOutput<typeof ConnectionTestMessage>;

/**
 * The result of one step of a connection test, such as name lookup or TLS. The steps up to and including `tls` run once
 * for each server.
 */
export const ConnectionTestStep = v.object({
  step: v.picklist(CONNECTION_TEST_STEPS),
  server: v.nullable(v.string()),
  outcome: v.picklist(['running', 'ok', 'warning', 'failed', 'skipped']),
  /** The translatable message of the step. Null while the step is running, or if `detail` is the whole message. */
  said: v.nullable(ConnectionTestMessage),
  /** Addresses, a protocol name or an error message. */
  detail: v.string(),
  detailKeyed: v.optional(KeyedMessageSchema),
  failure: v.nullable(FailureSchema),
  tookMs: v.nullable(v.number()),
  /** The certificate that the server presented in the `tls` step, even if it was rejected. */
  certificate: v.optional(CertificateReportSchema),
});
export type ConnectionTestStep = v.InferOutput<typeof ConnectionTestStep>;

/** A secret that a profile needs to open a session but that is not stored. Every `kind` needs a label in the UI. */
export const RequiredSecret = v.object({
  /** Identifies the secret within its profile. */
  id: v.string(),
  /**
   * The type of the secret. `auth` means a credential for addAuth. The other values name passwords in the profile's
   * access settings, such as the SASL password.
   */
  kind: v.picklist(['auth', ...CONNECTION_PASSWORD_NAMES]),
  /** The authentication scheme if `kind` is `auth`, and otherwise empty. */
  scheme: v.string(),
  /** The user name if `kind` is `auth` or `sasl`, and otherwise empty. */
  user: v.string(),
  /**
   * Whether the user has already entered this secret, or chosen to skip it, since the app started. If so, the secret no
   * longer prevents opening a session.
   */
  answered: v.boolean(),
});
export type RequiredSecret = v.InferOutput<typeof RequiredSecret>;

export const TEMPORARY_WRITE_ACCESS_MINUTES = 10;

export const connectionCommands = {
  'profiles.list': defineCommand('read', v.object({}), v.array(ConnectionProfile)),
  'profiles.save': defineCommand('admin', ProfileDraft, ConnectionProfile),
  'profiles.renameGroup': defineCommand(
    'admin',
    v.object({ from: v.string(), to: v.pipe(v.string(), v.trim(), v.minLength(1)) }),
    v.null(),
  ),
  'profiles.remove': defineCommand('admin', v.object({ id: v.string() }), v.null()),
  /** Tests the connection layer by layer. Emits `profiles.testStep` for each step and can be cancelled. */
  'profiles.test': defineCommand(
    'read',
    v.object({ testId: v.string(), draft: ProfileDraft }),
    v.array(ConnectionTestStep),
  ),
  /** Lists the secrets that the profile needs but does not store. */
  'connections.requiredSecrets': defineCommand('read', v.object({ profileId: v.string() }), v.array(RequiredSecret)),
  /**
   * Supplies the secrets that `connections.requiredSecrets` listed. A null secret is skipped. Secrets are held in
   * memory only: until the app exits if `keep` is true, and otherwise until the connection is closed.
   */
  'connections.provideSecrets': defineCommand(
    'admin',
    v.object({
      profileId: v.string(),
      secrets: v.array(v.object({ id: v.string(), secret: v.nullable(v.string()) })),
      keep: v.boolean(),
    }),
    v.null(),
  ),
  /**
   * Opens a connection and resolves immediately, in state `connecting` or `connected`. Later states arrive as events.
   * Fails with SecretsMissing if the profile needs a secret that has not been supplied. With `isIndirect`, which
   * means that the user did not just choose this connection, production is read-only whatever its saved setting.
   */
  'connections.open': defineCommand(
    'admin',
    v.object({ profileId: v.string(), isIndirect: v.optional(v.boolean()) }),
    ConnectionState,
  ),
  'connections.close': defineCommand('admin', ConnectionRefSchema, v.null()),
  /**
   * Replaces the session with a new one that uses the saved settings. The user's watches are set again. If the
   * connection is `retargeted`, it is closed, and the result has a new `connectionId`. With `checksTarget`, other data at
   * the same address makes it `replaced`. Otherwise the user accepts whichever ensemble the session reaches.
   */
  'connections.reopen': defineCommand(
    'admin',
    v.object({ ...ConnectionRefSchema.entries, checksTarget: v.optional(v.boolean()) }),
    ConnectionState,
  ),
  /** Opens a new session that may use a server in read-only mode, until a server accepts writes again. */
  'connections.allowReadOnlyServer': defineCommand('admin', ConnectionRefSchema, ConnectionState),
  /** Creates the chroot znode and its missing ancestors, then opens a new session. */
  'connections.createChroot': defineCommand('write', ConnectionRefSchema, ConnectionState),
  /**
   * Grants or revokes write access on a read-only connection. Access lasts for TEMPORARY_WRITE_ACCESS_MINUTES, and the
   * saved profile does not change.
   */
  'connections.allowWrites': defineCommand(
    'admin',
    v.object({ ...ConnectionRefSchema.entries, allowed: v.boolean() }),
    ConnectionState,
  ),
  /** Ends the waits and pauses that `largeReadLoss` reports. */
  'connections.resumeLargeReads': defineCommand('read', ConnectionRefSchema, v.null()),
  'connections.declineHugeLists': defineCommand('read', ConnectionRefSchema, v.null()),
  /** Reports what would be lost if the session were closed. */
  'connections.closeImpact': defineCommand('read', ConnectionRefSchema, SessionCloseImpact),
  'connections.list': defineCommand('read', v.object({}), v.array(ConnectionState)),
  /**
   * Opens an export file for browsing, as if it were a connection. If the file is already open, its existing connection
   * is returned.
   *
   * The call first reads the whole file and reports progress with `connections.openingFile`. It can be cancelled. With
   * `edited`, a file is accepted even if its checksum and counts do not match its content.
   */
  'connections.openFile': defineCommand(
    'admin',
    v.object({ file: v.string(), edited: v.optional(v.boolean()) }),
    ConnectionState,
  ),
  /** Adds credentials to the current session. */
  'connections.addAuth': defineCommand(
    'admin',
    v.object({ connectionId: v.string(), scheme: v.string(), user: v.string(), secret: v.string() }),
    v.null(),
  ),
};

export const connectionEvents = {
  'profiles.changed': v.array(ConnectionProfile),
  'profiles.testStep': v.object({ testId: v.string(), index: v.number(), step: ConnectionTestStep }),
  'connections.changed': ConnectionState,
  'connections.closed': ConnectionRefSchema,
  /** Reports how many znodes have been read from a file that is being opened. */
  'connections.openingFile': v.object({ file: v.string(), nodes: CountSchema }),
};
