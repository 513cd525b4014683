/**
 * Determines the connection settings and passwords for one ensemble that a CLI command uses. They come from
 * command-line options, a configuration file or a saved connection, and are never saved here. The result includes the saved connection,
 * so that callers can refuse writes if it is read-only.
 */

import { decodeUtf8 } from '#core/base/utf8.ts';
import {
  createPlainTcpAccessSettings,
  type AccessSettings,
  type ConnectionPasswordName,
} from '../../contract/access.ts';
import type { RequiredSecret, ConnectionProfile } from '../../contract/connections.ts';
import { UsageError } from '#core/model/errors.ts';
import { localHomeDirectoryAccess } from '#platform/files/home-folder.ts';
import { Unreadable } from '#platform/key-files/contents.ts';
import { readKeyFile } from '#platform/key-files/key-file.ts';
import { readRegularFile } from '#platform/transfer/regular-file.ts';
import { pinKubernetesContext } from '#platform/routes/kubernetes/lookups.ts';
import { TlsFileError, TlsCredentialsLoader } from '#platform/routes/tls/tls-files.ts';
import type { ConnectionAccessSecrets, SecretStore, DocumentStore, RouteSettings } from '#app/shared/service/ports.ts';
import { toAuthInfo } from '../../service/profiles/credentials.ts';
import { getProfileByName } from '../../service/profiles/find-profile.ts';
import { findLocalEnsembleDirectory } from '../../service/profiles/local-ensemble-directory.ts';
import { createConnectionSecretsProvider } from '../../service/profiles/required-secrets.ts';
import { readProfiles } from '../../service/profiles/profiles-service.ts';
import { SAVED_CONNECTION_PLACEHOLDER, type AuthArgument } from '#app/shared/cli/arguments.ts';
import {
  createMissingPasswordsError,
  getPasswordVariableName,
  type PasswordProvider,
  type MissingPassword,
} from './passwords.ts';
import type { ConnectionAccessArguments } from './access-options.ts';
import type { ConfigFileDeps, MergedArguments } from './config-files.ts';

/** The settings and credentials with which a command connects to one ensemble. */
export interface ResolvedEnsembleAccess {
  /** The saved connection, or null if the user passed options instead. */
  readonly profile: ConnectionProfile | null;
  /** The servers and their jute.maxbuffer, if a saved connection or a configuration file supplies them. */
  readonly connectString?: string | undefined;
  readonly juteMaxBuffer?: number | undefined;
  readonly auth: readonly AuthArgument[];
  readonly route: RouteSettings;
}

export interface ResolveEnsembleAccessDeps extends ConfigFileDeps {
  /** Opens a document of the data folder by its name, such as `profiles`. */
  readonly openStore: (name: string) => Pick<DocumentStore, 'load' | 'name'>;
  readonly secrets: SecretStore;
  readonly passwords: PasswordProvider;
  /**
   * Whether the command line provides addAuth credentials for this ensemble. If so, any credential of the saved
   * connection whose password is not stored is skipped.
   */
  readonly hasAuth: boolean;
  /** Whether only a saved connection's SSH or Kubernetes route is used. Its other passwords are then not needed. */
  readonly isRouteOnly?: boolean;
}

/**
 * Resolves the access arguments into route settings, and prompts for passwords that are missing.
 *
 * @throws UsageError with the code UnknownProfile, AmbiguousProfile, SecretsMissing, FileFailed, TlsFile, NoKubectl or
 *   KubeConfig.
 */
export async function resolveEnsembleAccess(
  args: ConnectionAccessArguments,
  connect: string,
  deps: ResolveEnsembleAccessDeps,
): Promise<ResolvedEnsembleAccess> {
  if (args.connection !== null) {
    const saved = await resolveSavedConnection(args.connection, deps);
    return { ...saved, route: { ...saved.route, access: await pinKubernetesContext(saved.route.access) } };
  }
  const files = await readConfigFilesOnce(args, deps);
  const access = await pinKubernetesContext(toAccessSettings(files?.args ?? args));
  const { passwords } = deps;
  // A password in the environment overrides the one in a file.
  const known: ConnectionAccessSecrets = Object.fromEntries(
    Object.entries(files?.secrets ?? {}).filter(
      ([name]) => passwords.readFromEnv(name as ConnectionPasswordName) === null,
    ),
  );
  if (!passwords.canAsk) {
    const login = listLoginPasswords(access).filter(
      ({ name }) => (known[name] ?? passwords.readFromEnv(name)) === null,
    );
    const knownNames = Object.keys(known) as ConnectionPasswordName[];
    rejectIfSeveralMissing([...login, ...(await findMissingFilePasswords(access, knownNames, passwords))]);
  }
  const connectString = connect === SAVED_CONNECTION_PLACEHOLDER ? (files?.connectString ?? undefined) : undefined;
  const secrets = await completeSecrets(access, known, passwords, 'the configuration file');
  return {
    profile: null,
    connectString,
    juteMaxBuffer: files?.juteMaxBuffer ?? undefined,
    auth: await toDigestAuth(files?.digest ?? null, deps),
    route: { name: connectString ?? connect, access, secrets, ...(files?.skipsHostCheck && { skipsHostCheck: true }) },
  };
}

/** A console resolves its arguments for each new session, which must reach the same ensemble without another prompt. */
const mergedArguments = new WeakMap<object, MergedArguments>();

async function readConfigFilesOnce(
  args: MergedArguments['args'],
  deps: ConfigFileDeps,
): Promise<MergedArguments | null> {
  if ((args.appConfig ?? args.clientConfig) === undefined) return null;
  const merged = mergedArguments.get(args) ?? (await (await import('./config-files.ts')).mergeConfigFiles(args, deps));
  mergedArguments.set(args, merged);
  return merged;
}

/** Credentials from `--auth` or ZOOSCOPE_AUTH replace those in a configuration file. */
async function toDigestAuth(
  digest: MergedArguments['digest'],
  { hasAuth, passwords }: ResolveEnsembleAccessDeps,
): Promise<AuthArgument[]> {
  if (digest === null || hasAuth) return [];
  const password = digest.password ?? (await passwords.prompt(null, `the password for digest user ${digest.user}`));
  return [{ scheme: 'digest', credentials: `${digest.user}:${password}` }];
}

/** Converts command-line arguments to the access settings that a saved connection would have. */
export function toAccessSettings({
  tls,
  ca,
  cert,
  key,
  sasl,
  ssh,
  kerberos,
  kubernetes,
  proxy,
}: Extract<ConnectionAccessArguments, { connection: null }>): AccessSettings {
  return {
    ...createPlainTcpAccessSettings(),
    tls: tls ? { trustFile: ca, certificateFile: cert, keyFile: key, accepted: [] } : null,
    sasl: sasl === null ? null : { mechanism: 'DIGEST-MD5', user: sasl },
    ssh: ssh === null ? null : { destination: ssh, port: null },
    ...(kerberos === undefined ? {} : { kerberos }),
    ...(kubernetes === undefined ? {} : { kubernetes }),
    ...(proxy === undefined ? {} : { proxy }),
  };
}

function removeClientCredentials(profile: ConnectionProfile): ConnectionProfile {
  const { kerberos: _, ...access } = profile.access;
  const keptSecrets = profile.keptSecrets.filter((name) => name === 'ssh' || name === 'proxy');
  return { ...profile, auth: [], access: { ...access, tls: null, sasl: null }, keptSecrets };
}

async function resolveSavedConnection(name: string, deps: ResolveEnsembleAccessDeps): Promise<ResolvedEnsembleAccess> {
  const { openStore, secrets, passwords, hasAuth } = deps;
  const saved = getProfileByName(await readProfiles(openStore('profiles')), name);
  const profile = deps.isRouteOnly === true ? removeClientCredentials(saved) : saved;

  const requiredSecrets = createConnectionSecretsProvider(secrets);
  const answers: { id: string; secret: string | null }[] = [];
  const missing = await requiredSecrets.missing(profile);
  if (!passwords.canAsk && !(await isSecretStoreLocked(secrets, missing))) {
    const unresolved = missing.filter(({ kind }) =>
      kind === 'auth' ? !hasAuth : passwords.readFromEnv(kind) === null,
    );
    rejectIfSeveralMissing([
      ...unresolved.map((need) => toMissingPassword(need, profile)),
      ...(await findMissingFilePasswords(profile.access, profile.keptSecrets, passwords)),
    ]);
  }

  for (const need of missing) {
    const isSkipped = need.kind === 'auth' && hasAuth;
    answers.push({ id: need.id, secret: isSkipped ? null : await obtainSecret(need, profile, deps) });
  }
  await requiredSecrets.provide(profile, answers, false);

  const { credentials, accessSecrets } = await requiredSecrets.secrets(profile);
  const auth = credentials
    .map(toAuthInfo)
    .map(({ scheme, auth: bytes }) => ({ scheme, credentials: decodeUtf8(bytes) }));
  return {
    profile,
    connectString: profile.connectString,
    juteMaxBuffer: profile.juteMaxBuffer,
    auth,
    route: {
      name: profile.name,
      access: profile.access,
      secrets: await completeSecrets(profile.access, accessSecrets, passwords, 'the saved connection'),
      localEnsembleDirectory: await findLocalEnsembleDirectory(openStore, profile),
    },
  };
}

/**
 * Gets a secret from the environment, or prompts for it.
 *
 * @throws UsageError SecretsMissing if neither is possible, or SecretsLocked if the secret may be stored but the
 *   passphrase is missing.
 */
async function obtainSecret(
  need: RequiredSecret,
  profile: ConnectionProfile,
  { secrets, passwords }: ResolveEnsembleAccessDeps,
): Promise<string> {
  const given = need.kind === 'auth' ? null : passwords.readFromEnv(need.kind);
  if (given !== null) return given;
  if (!passwords.canAsk && (await isSecretStoreLocked(secrets, [need]))) {
    throw new UsageError(
      'SecretsLocked',
      `cannot read the password for '${profile.name}' because the saved passwords are locked. Set ZOOSCOPE_PASSPHRASE_FILE to a file that contains the passphrase`,
    );
  }
  const { name, what } = toMissingPassword(need, profile);
  return passwords.prompt(name, what);
}

/** Whether the missing secrets could be in a store that is still locked by its passphrase. */
const isSecretStoreLocked = async (secrets: SecretStore, missing: readonly RequiredSecret[]): Promise<boolean> =>
  missing.length > 0 && (await secrets.storage?.state())?.locked === true;

function toMissingPassword({ kind, scheme, user }: RequiredSecret, { name }: ConnectionProfile): MissingPassword {
  const what = kind === 'auth' ? scheme : SECRET_LABELS[kind];
  return {
    name: kind === 'auth' ? null : kind,
    what: `the password for ${what}${user === '' ? '' : ` ${user}`} of connection '${name}'`,
  };
}

/** Lists the passwords that are always needed, because they belong to a user name. */
const listLoginPasswords = (access: AccessSettings) =>
  (['proxy', 'sasl'] as const).flatMap((name) => {
    const user = access[name]?.user ?? null;
    return user === null ? [] : [{ name, what: `the password for ${SECRET_LABELS[name]} ${user}` }];
  });

/**
 * If several passwords are missing, throws one error that lists them all. Without a terminal to prompt on, each run
 * would otherwise report only one of them. If just one is missing, it is reported later, when it is needed.
 */
function rejectIfSeveralMissing(missingPasswords: readonly MissingPassword[]): void {
  if (missingPasswords.length > 1) throw createMissingPasswordsError(missingPasswords);
}

/**
 * Lists each TLS file that needs a password which is neither saved nor set in the environment. No file is listed twice.
 * Other problems with a file are ignored here, and are reported when the file is used.
 */
async function findMissingFilePasswords(
  { tls }: AccessSettings,
  saved: readonly ConnectionPasswordName[],
  passwords: PasswordProvider,
): Promise<MissingPassword[]> {
  const named = (['trustFile', 'certificateFile', 'keyFile'] as const).flatMap((name) =>
    tls?.[name] == null ? [] : [{ name, file: tls[name] }],
  );
  const handledFiles = new Set(
    named.filter(({ name }) => saved.includes(name) || passwords.readFromEnv(name) !== null).map(({ file }) => file),
  );
  const missingPasswords: MissingPassword[] = [];
  for (const { name, file } of named) {
    if (handledFiles.has(file)) continue;
    handledFiles.add(file);
    const locked = await readRegularFile(localHomeDirectoryAccess.expand(file))
      .then((bytes) => readKeyFile(bytes, null))
      .then(
        () => false,
        (error: unknown) => error instanceof Unreadable && error.password,
      );
    if (locked) missingPasswords.push({ name, what: `the password for ${file}` });
  }
  return missingPasswords;
}

const SECRET_LABELS = {
  trustFile: 'the CA certificate file',
  certificateFile: 'the client certificate',
  keyFile: 'the private key',
  ssh: 'the SSH host',
  sasl: 'SASL user',
  proxy: 'proxy user',
} as const;

/** Adds the missing passwords. A user name always needs one, and a TLS file needs one only if it is encrypted. */
async function completeSecrets(
  access: AccessSettings,
  known: ConnectionAccessSecrets,
  passwords: PasswordProvider,
  knownSource: string,
): Promise<ConnectionAccessSecrets> {
  const secrets: Partial<Record<ConnectionPasswordName, string>> = { ...known };
  const fill = (name: ConnectionPasswordName): void => {
    const given = secrets[name] ?? passwords.readFromEnv(name);
    if (given !== null) secrets[name] = given;
  };
  for (const { name, what } of listLoginPasswords(access)) {
    fill(name);
    secrets[name] ??= await passwords.prompt(name, what);
  }
  const { tls, ssh } = access;
  if (ssh !== null) fill('ssh');
  if (tls === null) return secrets;
  const files = (['keyFile', 'certificateFile', 'trustFile'] as const).filter((name) => tls[name] !== null);
  files.forEach(fill);
  // The same file can be the key, the certificate and the trust store, so its password is shared.
  for (const name of files) {
    const same = files.find((other) => tls[other] === tls[name] && secrets[other] !== undefined);
    if (same !== undefined) secrets[name] ??= secrets[same] as string;
  }
  // Each file can have its own password, so up to one prompt per file is needed.
  for (const _file of files) {
    const lockedError = await findLockedTlsFile(new TlsCredentialsLoader(tls, secrets));
    if (lockedError === null) break;
    // If a password was provided but is wrong, report an error instead of prompting for another one.
    if (secrets[lockedError.file] !== undefined)
      throw new UsageError(
        'TlsFilePassword',
        `${lockedError.message} (the password came from ${known[lockedError.file] === undefined ? getPasswordVariableName(lockedError.file) : knownSource})`,
      );
    secrets[lockedError.file] = await passwords.prompt(
      lockedError.file,
      `the password for ${tls[lockedError.file] ?? ''}`,
    );
  }
  return secrets;
}

/**
 * Returns the error for the first TLS file that needs a different password, or null if all files can be opened.
 *
 * @throws UsageError if a file is unusable for any other reason.
 */
async function findLockedTlsFile(files: TlsCredentialsLoader): Promise<TlsFileError | null> {
  try {
    await files.load();
    return null;
  } catch (error) {
    if (!(error instanceof TlsFileError)) throw error;
    if (error.failure.code === 'TlsFilePassword') return error;
    throw new UsageError(error.failure.code, error.message);
  }
}
