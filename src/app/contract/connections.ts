/** Saved connections (profiles) and open ones. */

import * as v from 'valibot';
import { ACCESS_SECRETS, Access, AccessSecretName, CertificateReportShape, direct } from './access.ts';
import { command } from './define.ts';
import { ConnectionRef, Count, FailureShape, Id64 } from './shapes.ts';
import { StillSource } from './sources.ts';

export const COLOURS = ['grey', 'red', 'orange', 'yellow', 'green', 'teal', 'blue', 'purple', 'pink'] as const;
export const ENVIRONMENTS = ['production', 'staging', 'development', 'local'] as const;
export type ProfileEnvironment = (typeof ENVIRONMENTS)[number];

/** One set of credentials, without its secret. */
export const AuthEntry = v.object({
  id: v.string(),
  scheme: v.string(),
  /** For digest: the user. */
  user: v.string(),
  /** Whether a secret is kept for it. */
  hasSecret: v.boolean(),
});

const ms = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

export const Profile = v.object({
  id: v.string(),
  name: v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(200)),
  group: v.nullable(v.string()),
  colour: v.picklist(COLOURS),
  environment: v.picklist(ENVIRONMENTS),
  readOnly: v.boolean(),
  connectString: v.pipe(v.string(), v.trim(), v.minLength(1)),
  sessionTimeoutMs: ms(1_000, 3_600_000),
  connectTimeoutMs: ms(100, 600_000),
  /** Whether a server that lost its quorum will do. */
  canBeReadOnly: v.boolean(),
  /** The servers' jute.maxbuffer, bytes. */
  juteMaxBuffer: v.pipe(v.number(), v.integer(), v.minValue(1024)),
  auth: v.array(AuthEntry),
  /** Left out by what was saved before there was anything but TCP. */
  access: v.optional(Access, direct),
  /** Which passwords of `access` are kept. */
  keptSecrets: v.optional(v.array(AccessSecretName), () => []),
  /** Set for a connection to a local server that this app made. */
  labId: v.nullable(v.string()),
  lastOpenedMs: v.nullable(v.number()),
});
export type Profile = v.InferOutput<typeof Profile>;

/** A profile as the dialog sends it: no id for a new one; a secret that is left out stays as it is stored, null forgets it. */
export const ProfileDraft = v.object({
  ...v.omit(Profile, ['id', 'auth', 'keptSecrets', 'labId', 'lastOpenedMs']).entries,
  id: v.nullable(v.string()),
  auth: v.array(
    v.object({
      id: v.nullable(v.string()),
      scheme: v.pipe(v.string(), v.minLength(1)),
      user: v.string(),
      secret: v.optional(v.nullable(v.string())),
    }),
  ),
  accessSecrets: v.optional(v.record(AccessSecretName, v.nullable(v.string()))),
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
  access: direct(),
} as const;

export const SessionState = v.picklist([
  'connecting',
  'connected',
  'connectedReadOnly',
  'expired',
  'authFailed',
  'closed',
]);

/** What the ensemble's configuration says of its servers, and the saved connection does not. */
export const EnsembleNews = v.object({
  /** For the servers as they are now; null where the saved one names them, or that cannot be known. */
  connectString: v.nullable(v.string()),
  /** host:port, of those that the saved connect string lacks, and has too many. */
  added: v.array(v.string()),
  removed: v.array(v.string()),
  /** What members are called that cannot be found by that name from here; the connection has no address for them. */
  unknownNames: v.array(v.string()),
});
export type EnsembleNews = v.InferOutput<typeof EnsembleNews>;

/** Ephemeral nodes of a session: how many, and the first of them. */
const Ephemerals = v.object({ count: Count, first: v.array(v.string()) });

/**
 * An open connection, or an opened file: whatever has nodes in it, and answers the same reads. An expired session is
 * replaced by itself where no ephemeral node went with it; else it stays, with its last state, until reopened or closed.
 */
export const ConnectionState = v.object({
  connectionId: v.string(),
  /** What it is where it is no live ensemble, and so what it cannot do. An ensemble leaves it out. */
  source: v.optional(StillSource),
  profileId: v.string(),
  name: v.string(),
  colour: v.picklist(COLOURS),
  environment: v.picklist(ENVIRONMENTS),
  /** The name of another saved connection that marks these servers as production. `environment` is then production. */
  productionAlias: v.optional(v.string()),
  readOnly: v.boolean(),
  /** It is saved as read-only, and is so again then; wall clock, ms. */
  writableUntilMs: v.optional(v.number()),
  /** Present if the server is not ZooKeeper. See SERVER_TRAITS in model/capabilities.ts. */
  product: v.optional(v.literal('keeper')),
  chroot: v.string(),
  /** There is no such node: nothing can be read here before somebody makes it. */
  chrootMissing: v.optional(v.boolean()),
  /** Those that the session may be on. They follow the ensemble where it tells. */
  servers: v.array(v.string()),
  ensemble: EnsembleNews,
  state: SessionState,
  /** The server it is, or was last, connected to. */
  server: v.nullable(v.string()),
  sessionId: Id64,
  sessionTimeoutMs: v.number(),
  lastZxid: Id64,
  /** Why it is in this state. */
  reason: v.nullable(v.string()),
  sinceMs: v.number(),
  juteMaxBuffer: v.number(),
  /** The saved settings are others than those of the session: they count from its next one. */
  outdated: v.boolean(),
  /** It is tried again, and will not do before somebody changes something: the settings, an answer, the server. */
  needsPerson: v.boolean(),
  /** Those that were created here and went with its session, which expired. */
  lostEphemerals: v.optional(Ephemerals),
  load: v.object({ inFlight: Count, queued: Count, watches: Count }),
  totals: v.object({ requests: Count, bytesOut: Count, bytesIn: Count }),
});
export type ConnectionState = v.InferOutput<typeof ConnectionState>;

/** What ends with a session, and is not there again with the next one. */
export const SessionEnding = v.object({
  /** Its ephemeral nodes: how many, and the first of them. Servers before 3.6 cannot tell: then those that were created here. */
  ephemerals: Ephemerals,
  outdated: v.boolean(),
});
export type SessionEnding = v.InferOutput<typeof SessionEnding>;

export const TEST_STEPS = ['tunnel', 'kubernetes', 'name', 'socket', 'tls', 'session', 'auth', 'root'] as const;

/** What a line of a connection test says in words; the view has a text for each. */
const TestSaid = v.object({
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
export type TestSaid = v.InferOutput<typeof TestSaid>;

/** One layer of a connection test; those up to `tls` have a line for each server. */
export const TestStep = v.object({
  step: v.picklist(TEST_STEPS),
  server: v.nullable(v.string()),
  outcome: v.picklist(['running', 'ok', 'warning', 'failed', 'skipped']),
  /** Null while it runs, and where `detail` says all. */
  said: v.nullable(TestSaid),
  /** What is the same in every language: addresses, a protocol, or why it failed in the words of a program. */
  detail: v.string(),
  failure: v.nullable(FailureShape),
  tookMs: v.nullable(v.number()),
  /** For `tls`: what the server showed, also where it was refused. */
  certificate: v.optional(CertificateReportShape),
});
export type TestStep = v.InferOutput<typeof TestStep>;

/** A secret that a session to a profile has to have and that is not stored. Each kind that is added has a text in the view. */
export const Need = v.object({
  /** Names it within its profile. */
  id: v.string(),
  /** `auth`: one of the credentials; else the password of the access settings that has this name. */
  kind: v.picklist(['auth', ...ACCESS_SECRETS]),
  /** For `auth` its scheme; empty for the others. */
  scheme: v.string(),
  /** For `auth` and `sasl`; empty for the others. */
  user: v.string(),
  /** It was given, or left out on purpose, since the app began: a session can be opened. */
  answered: v.boolean(),
});
export type Need = v.InferOutput<typeof Need>;

export const WRITE_PERMIT_MINUTES = 10;

export const connectionCommands = {
  'profiles.list': command('read', v.object({}), v.array(Profile)),
  'profiles.save': command('admin', ProfileDraft, Profile),
  'profiles.remove': command('admin', v.object({ id: v.string() }), v.null()),
  /** Walks the layers; each step is also told by `profiles.testStep` while it runs. Cancellable. */
  'profiles.test': command('read', v.object({ testId: v.string(), draft: ProfileDraft }), v.array(TestStep)),
  /** What a session to the profile lacks. Empty: everything is stored. */
  'connections.needs': command('read', v.object({ profileId: v.string() }), v.array(Need)),
  /**
   * Gives what is needed, by the ids of `connections.needs`; null: to be left out. With `keep` it lasts until the app
   * ends, else until the connection is closed. It is never stored.
   */
  'connections.give': command(
    'admin',
    v.object({
      profileId: v.string(),
      secrets: v.array(v.object({ id: v.string(), secret: v.nullable(v.string()) })),
      keep: v.boolean(),
    }),
    v.null(),
  ),
  /**
   * Resolves at once, in state connecting or connected; the state then comes by events. Fails with SecretsMissing, its
   * reason naming the profile, while something is needed; so does every command that opens a session to a profile.
   */
  'connections.open': command('admin', v.object({ profileId: v.string() }), ConnectionState),
  'connections.close': command('admin', ConnectionRef, v.null()),
  /** A new session, by the saved settings, in the place of the present one; same connectionId. A person's watches are set again. */
  'connections.reopen': command('admin', ConnectionRef, ConnectionState),
  /** Makes the chroot with what is missing above it, then opens a new session on it. */
  'connections.makeChroot': command('write', ConnectionRef, ConnectionState),
  /** Lets a read-only connection write for WRITE_PERMIT_MINUTES, or ends that. What is saved stays as it is. */
  'connections.allowWrites': command(
    'admin',
    v.object({ ...ConnectionRef.entries, allowed: v.boolean() }),
    ConnectionState,
  ),
  /** What would end with the session. */
  'connections.ending': command('read', ConnectionRef, SessionEnding),
  'connections.list': command('read', v.object({}), v.array(ConnectionState)),
  /**
   * Opens an export to be browsed: it is gone through to its end first, told by `connections.openingFile`. Cancellable.
   * One that is open already is given back. `edited`: it was changed on purpose, its checksum and counts need not fit.
   */
  'connections.openFile': command(
    'admin',
    v.object({ file: v.string(), edited: v.optional(v.boolean()) }),
    ConnectionState,
  ),
  /** Adds credentials to the running session. */
  'connections.addAuth': command(
    'admin',
    v.object({ connectionId: v.string(), scheme: v.string(), user: v.string(), secret: v.string() }),
    v.null(),
  ),
};

export const connectionEvents = {
  'profiles.changed': v.array(Profile),
  'profiles.testStep': v.object({ testId: v.string(), index: v.number(), step: TestStep }),
  'connections.changed': ConnectionState,
  'connections.closed': ConnectionRef,
  /** How far it is: nodes that were gone through. */
  'connections.openingFile': v.object({ file: v.string(), nodes: Count }),
};
