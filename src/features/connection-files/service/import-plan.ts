/**
 * Plans the import of a connection file, whose format is detected from its content. Saved connections are never
 * changed, importing the same file twice adds nothing, and an invalid entry does not affect the others.
 */

import * as v from 'valibot';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { connectionFileMessages } from '../core/messages.ts';
import { findJsonSyntaxProblem } from '#core/values/json-text.ts';
import { decodePropertiesFileLeniently, decodeTextFile, findDamagedLine } from '#core/values/text-file.ts';
import { summarizeConnectionAccess } from '#app/connections/contract/access-summary.ts';
import { usesTunnelOrProxy } from '#app/connections/contract/access.ts';
import {
  MAX_CONNECTION_FILE_BYTES,
  MAX_CONNECTIONS_PER_FILE,
  type ConnectionImportEntry,
  type ConnectionImportPreview,
  type ConnectionFileSourceApp,
} from '../contract.ts';
import {
  getEnvironmentDefaults,
  isRemoteEnsemble,
  PROFILE_DEFAULTS,
  ProfileDraft,
  type ConnectionProfile,
} from '#app/connections/contract/connections.ts';
import {
  findFreeProfileName,
  getQualifiedProfileName,
  MAX_PROFILE_NAME_LENGTH,
} from '#app/connections/contract/profile-name.ts';
import {
  getConnectStringProblemText,
  maskEmbeddedPasswords,
  tryParseConnectString,
} from '#core/model/connect-string.ts';
import type { HomeFolderFiles } from '#app/shared/service/access-ports.ts';
import { createBadConnectionFileError, describeSettingIssue, type ImportedConnection } from './import-helpers.ts';
import { readPrettyZooConnections } from './prettyzoo.ts';
import { readSavedConnections } from './saved-connections.ts';
import { toShareableAccessSettings, readTeamConnectionFile } from './team-file.ts';
import { extractEnvFromJson, extractEnvFromText } from './container-env.ts';
import { isZooInspectorFile, readZooInspectorConnections } from './zooinspector.ts';
import { readZooNavigatorConnections, convertSnapPackageOptionsToEnv } from './zoonavigator.ts';

const PROPERTIES_COMMENT = /^[ \t]*[#!].*/gm;

/**
 * Determines which connections of a file are new, already saved or unusable. The returned drafts contain the file's
 * passwords.
 *
 * @throws UsageError BadConnectionFile if the file as a whole cannot be used.
 */
export function planConnectionImport(
  bytes: Uint8Array,
  saved: readonly ConnectionProfile[],
  home: HomeFolderFiles | undefined,
  fileName: string | null = null,
): ConnectionImportPreview {
  if (bytes.length > MAX_CONNECTION_FILE_BYTES)
    throw createBadConnectionFileError(connectionFileMessages.tooLarge({ max: MAX_CONNECTION_FILE_BYTES }));
  const text = decodeConnectionFile(bytes, fileName);
  const { tool, found: connections } = readAnyFormat(text, home);
  if (connections.length === 0) throw createBadConnectionFileError(connectionFileMessages.noConnections({ tool }));
  if (connections.length > MAX_CONNECTIONS_PER_FILE)
    throw createBadConnectionFileError(connectionFileMessages.tooManyConnections({ max: MAX_CONNECTIONS_PER_FILE }));
  return { tool, entries: compareWithSaved(connections.map(toImportEntry), tool, saved, home) };
}

/** ZooInspector writes a properties file, which may be in Latin-1, and whose comments may have any encoding. */
function decodeConnectionFile(bytes: Uint8Array, fileName: string | null): string {
  const properties = decodePropertiesFileLeniently(bytes);
  const isUsable =
    isZooInspectorFile(properties) && findDamagedLine(properties.replace(PROPERTIES_COMMENT, '')) === null;
  return isUsable ? properties : decodeTextFile(bytes, fileName, 'BadConnectionFile');
}

/** Marks the entries that are already saved, and gives each of the others a unique name. */
function compareWithSaved(
  entries: readonly ConnectionImportEntry[],
  tool: ConnectionFileSourceApp,
  saved: readonly ConnectionProfile[],
  home: HomeFolderFiles | undefined,
): ConnectionImportEntry[] {
  const drafts = entries.flatMap(({ draft }) => draft ?? []);
  const matches = matchSavedConnections(drafts, saved, home);
  const takenNames = new Set(saved.map(getQualifiedProfileName));

  return entries.map((entry): ConnectionImportEntry => {
    if (entry.draft === null) return entry;
    const same = matches.get(entry.draft);
    if (same !== undefined) return { ...entry, state: 'saved', notes: describeAlreadySaved(same, entry.draft, tool) };

    const draft = { ...entry.draft, name: findFreeProfileName(entry.draft, takenNames) };
    takenNames.add(getQualifiedProfileName(draft));
    return { ...entry, name: draft.name, draft };
  });
}

/** What a saved connection must share with an entry besides its servers, route and users, in order of preference. */
const NAME_MATCHES: readonly ((draft: ProfileDraft) => string)[] = [
  getQualifiedProfileName,
  ({ name }) => name,
  () => '',
];

/** Gives each saved connection to at most one of the drafts. */
function matchSavedConnections(
  drafts: readonly ProfileDraft[],
  saved: readonly ConnectionProfile[],
  home: HomeFolderFiles | undefined,
): Map<ProfileDraft, ConnectionProfile> {
  const matches = new Map<ProfileDraft, ConnectionProfile>();
  const unmatched = new Set(saved.filter(({ labId }) => labId === null));

  for (const getName of NAME_MATCHES) {
    const toKey = (draft: ProfileDraft): string => toIdentityKey(draft, home) + getName(draft);
    const candidates = new Map<string, ConnectionProfile[]>();
    for (const profile of unmatched) {
      const key = toKey(profile);
      candidates.set(key, [...(candidates.get(key) ?? []), profile]);
    }

    for (const draft of drafts.filter((each) => !matches.has(each))) {
      const profile = candidates.get(toKey(draft))?.shift();
      if (profile === undefined) continue;
      matches.set(draft, profile);
      unmatched.delete(profile);
    }
  }
  return matches;
}

/**
 * Returns the notes for an imported connection that is already saved. An import never changes a saved connection. So if
 * the file marks the connection as production and the saved one is not marked, a note warns the user.
 */
function describeAlreadySaved(
  saved: ConnectionProfile,
  draft: ProfileDraft,
  tool: ConnectionFileSourceApp,
): KeyedMessage[] {
  const losesMark = tool === 'Zooscope' && draft.environment === 'production' && saved.environment !== 'production';
  const warning = connectionFileMessages.notMarkedAsProduction();
  return [connectionFileMessages.alreadySaved({ name: saved.name }), ...(losesMark ? [warning] : [])];
}

/**
 * Returns the connections of an import plan that are not saved yet. Their passwords are removed unless `passwords` is
 * true.
 */
export function selectDraftsToSave(entries: readonly ConnectionImportEntry[], passwords: boolean): ProfileDraft[] {
  const drafts = entries.flatMap(({ state, draft }) => (state === 'new' && draft !== null ? draft : []));
  return passwords ? drafts : drafts.map(stripDraftSecrets);
}

/** Removes all passwords from a draft. User names are retained. */
export function stripDraftSecrets({ accessSecrets: _secrets, auth, ...rest }: ProfileDraft): ProfileDraft {
  return { ...rest, auth: auth.map(({ id, scheme, user }) => ({ id, scheme, user })) };
}

function readAnyFormat(
  text: string,
  home: HomeFolderFiles | undefined,
): { readonly tool: ConnectionFileSourceApp; readonly found: ImportedConnection[] } {
  const json = readJson(text);
  const readers: readonly (readonly [ConnectionFileSourceApp, () => ImportedConnection[] | null])[] = [
    ['Zooscope', () => readTeamConnectionFile(json, home)],
    ['Zooscope', () => readSavedConnections(json)],
    ['PrettyZoo', () => readPrettyZooConnections(json)],
    [
      'ZooNavigator',
      () =>
        readZooNavigatorConnections(
          json === undefined
            ? extractEnvFromText(text)
            : extractEnvFromJson(json, convertSnapPackageOptionsToEnv(json)),
        ),
    ],
    ['ZooInspector', () => readZooInspectorConnections(text)],
  ];
  for (const [tool, read] of readers) {
    const connections = read();
    if (connections !== null) return { tool, found: connections };
  }
  throw createBadConnectionFileError(connectionFileMessages.unknownFormat());
}

/** Returns undefined if the text has another format. */
function readJson(text: string): unknown {
  if (/^[{[]/.test(text.trimStart())) return parseJson(text);

  const unwrapped = unwrapJson(text);
  if (unwrapped === null) return undefined;

  try {
    return parseJson(unwrapped);
  } catch (error) {
    // A file such as devcontainer.json has further comments and trailing commas, but its variables can be read as text.
    if (readZooNavigatorConnections(extractEnvFromText(text)) === null) throw error;
    return undefined;
  }
}

/** Whitespace, comments and the opening line of a Markdown code block, such as "```json". */
const PREAMBLE = /^(?:\s+|(?:#|\/\/|```).*|\/\*[^]*?\*\/|<!--[^]*?-->)*/;
/** This excludes an INI section such as `[Service]`, and a template such as `{{ if }}`. */
const JSON_START = /^(?:\{\s*"|\[\s*["{])/;
const CLOSING_FENCE = /^```[^]*/m;

/** Removes what surrounds JSON that was copied from a wiki or a chat. The lines keep their numbers for error messages. */
function unwrapJson(text: string): string | null {
  const [preamble = ''] = PREAMBLE.exec(text) ?? [];
  const body = text.slice(preamble.length);
  if (!JSON_START.test(body)) return null;

  return preamble.replace(/[^\n]/g, '') + body.replace(CLOSING_FENCE, '');
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.trimStart());
  } catch {
    // Do not pass on the parser's message, because it quotes the file and may include passwords.
    throw createBadConnectionFileError(describeInvalidJson(text));
  }
}

/** Python and Jackson can write these numbers, which JSON lacks. */
const NON_FINITE_NUMBER = /^-?(?:NaN|Infinity)\b/;

function describeInvalidJson(text: string): KeyedMessage {
  const problem = findJsonSyntaxProblem(text);
  if (problem === null || problem.fault === 'end') return connectionFileMessages.invalidJson();

  const { line, at } = problem;
  if (NON_FINITE_NUMBER.test(text.slice(at))) return connectionFileMessages.nonFiniteNumber({ line });
  if (text.charAt(at) === '\u00a0') return connectionFileMessages.noBreakSpace({ line });
  return connectionFileMessages.invalidJsonAtLine({ line });
}

/** Validates a connection of a file, as if none were saved yet. */
export function toImportEntry({ name, settings, notes }: ImportedConnection, index: number): ConnectionImportEntry {
  const unusable = (...reasons: readonly KeyedMessage[]): ConnectionImportEntry => ({
    name: name === '' ? `#${index + 1}` : maskEmbeddedPasswords(name),
    state: 'unusable',
    draft: null,
    passwords: 0,
    notes: [...reasons],
  });

  if (settings === null) return unusable(...notes);
  const read = tryParseConnectString(settings.connectString);
  if (!read.ok) return unusable(getConnectStringProblemText(read.fault));

  const { access = PROFILE_DEFAULTS.access } = settings;
  const hasTwoLogins = Boolean(access.sasl && access.kerberos);
  const hasTwoRoutes = [access.ssh, access.kubernetes, access.proxy].filter(Boolean).length > 1;
  if (hasTwoLogins || hasTwoRoutes) return unusable(connectionFileMessages.conflictingSettings());

  const title = (name.trim() === '' ? read.text : name).slice(0, MAX_PROFILE_NAME_LENGTH);
  const parsed = v.safeParse(ProfileDraft, {
    ...PROFILE_DEFAULTS,
    ...(isRemoteEnsemble(read.text, usesTunnelOrProxy(access)) && getEnvironmentDefaults('production')),
    ...settings,
    id: null,
    name: title,
    connectString: read.text,
  });
  if (!parsed.success) return unusable(describeSettingIssue(parsed.issues[0]));

  const draft = parsed.output;
  const secrets = [...draft.auth.map(({ secret }) => secret), ...Object.values(draft.accessSecrets ?? {})];
  return {
    name: draft.name,
    state: 'new',
    draft,
    passwords: secrets.filter((secret) => typeof secret === 'string').length,
    notes: [...new Map(notes.map((note) => [note.text, note])).values()],
  };
}

/** Returns a key that is equal for connections with the same servers, route and users. */
export function toIdentityKey(draft: ProfileDraft, home: HomeFolderFiles | undefined): string {
  const accessParts = summarizeConnectionAccess({
    auth: draft.auth,
    access: toShareableAccessSettings(draft.access, (path) => home?.expand(path) ?? path),
  });
  return JSON.stringify([draft.connectString, accessParts]);
}
