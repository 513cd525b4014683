/**
 * Resolves the access settings and passwords for one ensemble of a command, from options or from a saved connection.
 * Nothing is saved. The result includes the saved connection, so that callers can refuse writes if it is read-only.
 */

import { decodeUtf8 } from '../../../core/base/text.ts';
import { direct, type Access, type AccessSecretName } from '../../contract/access.ts';
import type { Need, Profile } from '../../contract/connections.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { Unreadable } from '../../../platform/key-files/contents.ts';
import { readKeyFile } from '../../../platform/key-files/key-file.ts';
import { readRegular } from '../../../platform/transfer/regular-file.ts';
import { throwAsUsage, pinContext } from '../../../platform/routes/kubernetes/lookups.ts';
import { TlsFileError, TlsFiles } from '../../../platform/routes/tls/tls-files.ts';
import type { AccessSecrets, SecretStore, Store, WaySettings } from '../../service/ports.ts';
import { authInfoOf } from '../../service/profiles/credentials.ts';
import { profileByName } from '../../service/profiles/by-name.ts';
import { createNeeds } from '../../service/profiles/needs.ts';
import { readProfiles } from '../../service/profiles/profiles-service.ts';
import type { AuthText } from '../arguments.ts';
import { passwordsMissing, variableOf, type Passwords, type Wanted } from './passwords.ts';
import type { AccessText } from './access-options.ts';

/** The settings and credentials with which a command connects to one ensemble. */
export interface SideAccess {
  /** The saved connection, or null if the user passed options instead. */
  readonly profile: Profile | null;
  readonly auth: readonly AuthText[];
  readonly way: WaySettings;
}

export interface AccessParts {
  /** The store of the saved connections. */
  readonly store: Pick<Store, 'load' | 'name'>;
  readonly secrets: SecretStore;
  readonly passwords: Passwords;
  /**
   * Whether the command line provides credentials for this ensemble. If so, saved credentials that have no password are
   * skipped.
   */
  readonly hasAuth: boolean;
}

/**
 * Resolves the access arguments into route settings, and prompts for passwords that are missing.
 *
 * @throws UsageError with the code UnknownProfile, AmbiguousProfile, SecretsMissing, FileFailed, TlsFile, NoKubectl or
 *   KubeConfig.
 */
export async function openAccess(text: AccessText, connect: string, parts: AccessParts): Promise<SideAccess> {
  if (text.connection !== null) return savedAccess(text.connection, parts);
  const access = await inOneCluster(accessOf(text));
  const { passwords } = parts;
  if (!passwords.canAsk) {
    const login =
      access.sasl === null || passwords.given('sasl') !== null
        ? []
        : [{ name: 'sasl' as const, what: ofSaslUser(access.sasl.user) }];
    refuseSeveral([...login, ...(await lockedFiles(access, [], passwords))]);
  }
  return { profile: null, auth: [], way: { name: connect, access, secrets: await secretsOf(access, {}, passwords) } };
}

/**
 * Stores the current kubectl context in the settings, so that an interrupted job cannot resume against a different
 * cluster.
 */
async function inOneCluster(access: Access): Promise<Access> {
  if (access.kubernetes === undefined) return access;
  return {
    ...access,
    kubernetes: await pinContext(access.kubernetes, new AbortController().signal).catch(throwAsUsage),
  };
}

/** Converts command-line arguments to the access settings that a saved connection would have. */
export function accessOf({
  tls,
  ca,
  cert,
  key,
  sasl,
  ssh,
  kerberos,
  kubernetes,
}: Extract<AccessText, { connection: null }>): Access {
  return {
    ...direct(),
    tls: tls ? { trustFile: ca, certificateFile: cert, keyFile: key, accepted: [] } : null,
    sasl: sasl === null ? null : { mechanism: 'DIGEST-MD5', user: sasl },
    ssh: ssh === null ? null : { destination: ssh, port: null },
    ...(kerberos === undefined ? {} : { kerberos }),
    ...(kubernetes === undefined ? {} : { kubernetes }),
  };
}

async function savedAccess(name: string, parts: AccessParts): Promise<SideAccess> {
  const { store, secrets, passwords, hasAuth } = parts;
  const profile = profileByName(await readProfiles(store), name);
  const needs = createNeeds(secrets);
  const answers: { id: string; secret: string | null }[] = [];
  const missing = await needs.missing(profile);
  if (!passwords.canAsk && !(await isLocked(secrets, missing))) {
    const open = missing.filter(({ kind }) => (kind === 'auth' ? !hasAuth : passwords.given(kind) === null));
    refuseSeveral([
      ...open.map((need) => wantedFor(need, profile)),
      ...(await lockedFiles(profile.access, profile.keptSecrets, passwords)),
    ]);
  }
  for (const need of missing) {
    const leftOut = need.kind === 'auth' && hasAuth;
    answers.push({ id: need.id, secret: leftOut ? null : await answerTo(need, profile, parts) });
  }
  await needs.give(profile, answers, false);
  const { credentials, accessSecrets } = await needs.secrets(profile);
  const auth = credentials
    .map(authInfoOf)
    .map(({ scheme, auth: bytes }) => ({ scheme, credentials: decodeUtf8(bytes) }));
  return {
    profile,
    auth,
    way: {
      name: profile.name,
      access: profile.access,
      secrets: await secretsOf(profile.access, accessSecrets, passwords),
    },
  };
}

/**
 * Gets a secret from the environment, or prompts for it.
 *
 * @throws UsageError SecretsMissing if neither is possible, or SecretsLocked if the secret may be stored but the
 *   passphrase is missing.
 */
async function answerTo(need: Need, profile: Profile, { secrets, passwords }: AccessParts): Promise<string> {
  const given = need.kind === 'auth' ? null : passwords.given(need.kind);
  if (given !== null) return given;
  if (!passwords.canAsk && (await isLocked(secrets, [need]))) {
    throw new UsageError(
      'SecretsLocked',
      `the saved passwords are locked, that of '${profile.name}' with them: set ZOOSCOPE_PASSPHRASE_FILE to a file with their passphrase`,
    );
  }
  const { name, what } = wantedFor(need, profile);
  return passwords.ask(name, what);
}

/** Whether the missing secrets could be in a store that is still locked by its passphrase. */
const isLocked = async (secrets: SecretStore, missing: readonly Need[]): Promise<boolean> =>
  missing.length > 0 && (await secrets.keeping?.state())?.locked === true;

function wantedFor({ kind, scheme, user }: Need, { name }: Profile): Wanted {
  const what = kind === 'auth' ? scheme : kind === 'sasl' ? 'the SASL user' : `the ${FILES[kind]}`;
  return {
    name: kind === 'auth' ? null : kind,
    what: `the password of ${what}${user === '' ? '' : ` ${user}`} for '${name}'`,
  };
}

const ofSaslUser = (user: string): string => `the password of the SASL user ${user}`;

/**
 * Reports several missing passwords in one error. Without a terminal, the user would otherwise discover them one run at
 * a time. A single missing password is reported later, when it is needed.
 */
function refuseSeveral(wanted: readonly Wanted[]): void {
  if (wanted.length > 1) throw passwordsMissing(wanted);
}

/**
 * Lists the TLS files that need a password that is neither saved nor set in the environment. Each file is listed once.
 * Other problems with a file are reported when the file is used.
 */
async function lockedFiles(
  { tls }: Access,
  saved: readonly AccessSecretName[],
  passwords: Passwords,
): Promise<Wanted[]> {
  const named = (['trustFile', 'certificateFile', 'keyFile'] as const).flatMap((name) =>
    tls?.[name] == null ? [] : [{ name, file: tls[name] }],
  );
  const settled = new Set(
    named.filter(({ name }) => saved.includes(name) || passwords.given(name) !== null).map(({ file }) => file),
  );
  const wanted: Wanted[] = [];
  for (const { name, file } of named) {
    if (settled.has(file)) continue;
    settled.add(file);
    const locked = await readRegular(file)
      .then((bytes) => readKeyFile(bytes, null))
      .then(
        () => false,
        (error: unknown) => error instanceof Unreadable && error.password,
      );
    if (locked) wanted.push({ name, what: `the password of ${file}` });
  }
  return wanted;
}

const FILES = {
  trustFile: 'file of trusted authorities',
  certificateFile: 'certificate',
  keyFile: 'key',
  ssh: 'SSH host',
} as const;

/** Adds the missing passwords. A SASL user always needs one, and a TLS file needs one only if it is encrypted. */
async function secretsOf(
  { tls, sasl, ssh }: Access,
  known: AccessSecrets,
  passwords: Passwords,
): Promise<AccessSecrets> {
  const secrets: Partial<Record<AccessSecretName, string>> = { ...known };
  const fill = (name: AccessSecretName): void => {
    const given = secrets[name] ?? passwords.given(name);
    if (given !== null) secrets[name] = given;
  };
  if (sasl !== null) {
    fill('sasl');
    secrets.sasl ??= await passwords.ask('sasl', ofSaslUser(sasl.user));
  }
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
    const asks = await lockedFile(new TlsFiles(tls, secrets));
    if (asks === null) break;
    // A password that was provided but is wrong is reported as an error, without a prompt.
    if (secrets[asks.file] !== undefined)
      throw new UsageError(
        'TlsFilePassword',
        `${asks.message} (it came from ${known[asks.file] === undefined ? variableOf(asks.file) : 'the saved connection'})`,
      );
    secrets[asks.file] = await passwords.ask(asks.file, `the password of ${tls[asks.file] ?? ''}`);
  }
  return secrets;
}

/**
 * Returns the error for the first TLS file that needs a different password, or null if all files can be opened.
 *
 * @throws UsageError if a file is unusable for any other reason.
 */
async function lockedFile(files: TlsFiles): Promise<TlsFileError | null> {
  try {
    await files.keys();
    return null;
  } catch (error) {
    if (!(error instanceof TlsFileError)) throw error;
    if (error.failure.code === 'TlsFilePassword') return error;
    throw new UsageError(error.failure.code, error.message);
  }
}
