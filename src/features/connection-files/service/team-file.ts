/**
 * Reads and writes Zooscope's own file format for sharing connections with a team (docs/saved-connections.md).
 * Secrets, ids and accepted certificates are never exported or imported.
 */

import * as v from 'valibot';
import { connectionFileMessages } from '../core/messages.ts';
import { createPlainTcpAccessSettings, type AccessSettings } from '#app/connections/contract/access.ts';
import { ConnectionProfile, getEnvironmentDefaults, PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import type { HomeFolderFiles } from '#app/shared/service/access-ports.ts';
import {
  createBadConnectionFileError,
  describeSettingIssue,
  getProperty,
  getStringProperty,
  type ImportedConnection,
} from './import-helpers.ts';

const FORMAT = 'zooscope-connections';
/** Version 2 adds the proxy. A file without a proxy has version 1. */
const VERSION = 2;

/**
 * The profile fields that are exported. They are listed explicitly, so that a new profile field is not exported by
 * accident.
 */
const SharedProfileSchema = v.object({
  ...v.pick(ConnectionProfile, [
    'name',
    'group',
    'colour',
    'environment',
    'readOnly',
    'connectString',
    'sessionTimeoutMs',
    'connectTimeoutMs',
    'canBeReadOnly',
    'juteMaxBuffer',
    'access',
  ]).entries,
  auth: v.array(v.object({ scheme: v.string(), user: v.string() })),
});

/**
 * Serializes profiles for sharing. Paths in the home directory are written with `~/`, so that they also work for a
 * colleague.
 */
export function formatTeamConnectionFile(
  profiles: readonly ConnectionProfile[],
  home: HomeFolderFiles | undefined,
): string {
  const connections = profiles.map((profile) =>
    v.parse(SharedProfileSchema, {
      ...profile,
      access: toShareableAccessSettings(profile.access, (path) => home?.abbreviate(path) ?? path),
    }),
  );
  const version = profiles.some(({ access }) => access.proxy !== undefined) ? VERSION : 1;
  return `${JSON.stringify({ format: FORMAT, version, connections }, null, 2)}\n`;
}

/**
 * Reads the connections from a file in Zooscope's own sharing format.
 *
 * @returns null if the file has a different format.
 * @throws UsageError BadConnectionFile if the file's version is not supported.
 */
export function readTeamConnectionFile(json: unknown, home: HomeFolderFiles | undefined): ImportedConnection[] | null {
  if (getProperty(json, 'format') !== FORMAT) return null;
  if (![1, VERSION].includes(Number(getProperty(json, 'version'))))
    throw createBadConnectionFileError(connectionFileMessages.unsupportedVersion({ version: VERSION }));
  const connections = getProperty(json, 'connections');
  return (Array.isArray(connections) ? connections : []).map((raw: unknown) => {
    const entry = withSafetySettings(raw);
    const name = getStringProperty(entry, 'name');
    const access = withAccessDefaults(getProperty(entry, 'access'));
    const parsed = v.safeParse(SharedProfileSchema, { ...PROFILE_DEFAULTS, connectString: null, ...entry, access });
    if (!parsed.success) return { name, settings: null, notes: [describeSettingIssue(parsed.issues[0])] };
    const auth = parsed.output.auth.map((each) => ({ ...each, id: null }));
    const notes = Object.keys(entry)
      .filter((key) => !Object.hasOwn(SharedProfileSchema.entries, key))
      .map((key) => connectionFileMessages.unknownSetting({ name: key }));
    const group = parsed.output.group?.trim() ?? '';
    return {
      name,
      settings: {
        ...parsed.output,
        auth,
        group: group === '' ? null : group,
        access: toShareableAccessSettings(parsed.output.access, (path) => home?.expand(path) ?? path),
      },
      notes,
    };
  });
}

const SAFETY_KEYS = new Map([
  ['env', 'environment'],
  ['environment', 'environment'],
  ['readonly', 'readOnly'],
]);

/**
 * Normalizes the `environment` and `readOnly` fields of an imported connection. Variants such as `env` and `read_only`
 * are accepted, because ignoring them could turn a read-only connection into a writable one. A production connection is
 * read-only by default.
 */
function withSafetySettings(raw: unknown): Record<string, unknown> {
  const fields = Object.entries({ ...(raw as Record<string, unknown>) });
  const entry = Object.fromEntries(
    fields.map(([key, value]) => {
      const standard = SAFETY_KEYS.get(key.toLowerCase().replace(/[\s_-]/g, ''));
      return [standard === undefined || getProperty(raw, standard) !== undefined ? key : standard, value];
    }),
  );
  if (typeof entry['environment'] !== 'string') return entry;
  const environment = entry['environment']
    .trim()
    .toLowerCase()
    .replace(/^pro?d$/, 'production');
  return { ...(environment === 'production' ? getEnvironmentDefaults(environment) : {}), ...entry, environment };
}

const ACCESS_DEFAULTS = {
  tls: { trustFile: null, certificateFile: null, keyFile: null, accepted: [] },
  sasl: { mechanism: 'DIGEST-MD5' },
  ssh: { port: null },
  proxy: { user: null },
  kerberos: { principal: null, keytab: null, serverPrincipal: null, configFile: null },
  kubernetes: { context: null, namespace: null, kubeconfig: null },
};

/** Fills in default access settings, because a handwritten file may omit them. */
function withAccessDefaults(raw: unknown): object {
  const access: Record<string, unknown> = { ...createPlainTcpAccessSettings(), ...(raw as object) };
  for (const [name, defaults] of Object.entries(ACCESS_DEFAULTS)) {
    const part = access[name];
    if (typeof part === 'object' && part !== null) access[name] = { ...defaults, ...part };
  }
  return access;
}

/**
 * Converts access settings for export or import. `mapPath` is applied to every file path. The list of accepted
 * certificates is cleared, because accepting an untrusted certificate is a personal decision.
 */
export function toShareableAccessSettings(access: AccessSettings, mapPath: (path: string) => string): AccessSettings {
  const { tls, kerberos, kubernetes } = access;
  const file = (path: string | null): string | null => (path === null ? null : mapPath(path));
  return {
    ...access,
    tls: tls && {
      trustFile: file(tls.trustFile),
      certificateFile: file(tls.certificateFile),
      keyFile: file(tls.keyFile),
      accepted: [],
    },
    ...(kerberos && {
      kerberos: { ...kerberos, keytab: file(kerberos.keytab), configFile: file(kerberos.configFile) },
    }),
    ...(kubernetes && { kubernetes: { ...kubernetes, kubeconfig: file(kubernetes.kubeconfig) } }),
  };
}
