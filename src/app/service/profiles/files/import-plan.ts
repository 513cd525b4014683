/**
 * Plans the import of a connection file, whose format is detected from its content. Saved connections are never
 * changed, importing the same file twice adds nothing, and an invalid entry does not affect the others.
 */

import * as v from 'valibot';
import { decodeTextFile, isPlausibleLatin1 } from '../../../../core/base/text-file.ts';
import { accessSummary } from '../../../contract/access-summary.ts';
import { isTunnelled } from '../../../contract/access.ts';
import {
  CONNECTION_FILE_BYTES_MAX,
  CONNECTIONS_IN_FILE_MAX,
  type ImportEntry,
  type ImportPreview,
  type Tool,
} from '../../../contract/connection-files.ts';
import { PROFILE_DEFAULTS, ProfileDraft, type Profile } from '../../../contract/connections.ts';
import { connectProblem, maskLogins, readConnectString } from '../../../../core/model/connect-string.ts';
import { isLoopback } from '../../../../core/model/server-names.ts';
import { openEditableText } from '../../../../core/values/editable-text.ts';
import type { HomeFolder } from '../../access-ports.ts';
import { badFile, issueNote, type Found } from './found.ts';
import { readPrettyZoo } from './prettyzoo.ts';
import { portable, readTeamFile } from './team-file.ts';
import { variablesOfJson, variablesOfText } from './variables.ts';
import { readZooInspector } from './zooinspector.ts';
import { readZooNavigator, variablesOfSnap } from './zoonavigator.ts';

const NAME_MAX = 200;
/**
 * Other tools do not record the environment, so any ensemble that is not on this machine is treated as read-only
 * production.
 */
const CAREFUL = { environment: 'production', colour: 'red', readOnly: true } as const;

/**
 * Determines which connections of a file are new, already saved or unusable. The returned drafts contain the file's
 * passwords.
 *
 * @throws UsageError BadConnectionFile if the file as a whole cannot be used.
 */
export function planImport(bytes: Uint8Array, saved: readonly Profile[], home: HomeFolder | undefined): ImportPreview {
  if (bytes.length > CONNECTION_FILE_BYTES_MAX)
    throw badFile(`a file of connections has at most ${CONNECTION_FILE_BYTES_MAX} bytes`);
  const { text, encodingNotes } = decodeConnectionFile(bytes);
  const { tool, found } = readAny(text, home);
  if (found.length === 0) throw badFile(`this file of ${tool} has no connections`);
  if (found.length > CONNECTIONS_IN_FILE_MAX)
    throw badFile(`a file has at most ${CONNECTIONS_IN_FILE_MAX} connections: split it`);
  const known = new Map(
    saved.filter(({ labId }) => labId === null).map((profile) => [identityOf(profile, home), profile]),
  );
  const names = new Set(saved.map(({ group, name }) => nameKey(group, name)));
  const entries = found.map(entryOf).map((entry): ImportEntry => {
    if (entry.draft === null) return entry;
    const same = known.get(identityOf(entry.draft, home));
    if (same !== undefined) return { ...entry, state: 'saved', notes: notesOnSaved(same, entry.draft, tool) };
    const name = takeName(entry.draft, names);
    return { ...entry, name, draft: { ...entry.draft, name }, notes: [...entry.notes, ...encodingNotes] };
  });
  return { tool, entries };
}

/**
 * Decodes a connection file. Java tools save in the system's encoding, such as GBK, which can only be guessed. A note
 * tells the user which encoding was used.
 */
function decodeConnectionFile(bytes: Uint8Array): { text: string; encodingNotes: string[] } {
  const file = decodeTextFile(bytes);
  if (file.encoding !== 'latin-1') return { text: file.text, encodingNotes: [] };
  const guess = isPlausibleLatin1(file.text) ? null : openEditableText(bytes);
  const encoding = guess?.layers ?? 'Latin-1';
  const note = `the file is not UTF-8 and was read as ${encoding}: check names and passwords`;
  return { text: guess?.text ?? file.text, encodingNotes: [note] };
}

/** An import never changes a saved connection, so the user must learn that a production mark was not applied. */
function notesOnSaved(saved: Profile, draft: ProfileDraft, tool: Tool): string[] {
  const losesMark = tool === 'Zooscope' && draft.environment === 'production' && saved.environment !== 'production';
  const warning = 'the saved connection is not marked as production: edit it to change that';
  return [`already saved as ${saved.name}`, ...(losesMark ? [warning] : [])];
}

/** Returns the drafts of the new entries in an import plan, with or without their passwords. */
export function draftsToSave(entries: readonly ImportEntry[], passwords: boolean): ProfileDraft[] {
  const drafts = entries.flatMap(({ state, draft }) => (state === 'new' && draft !== null ? draft : []));
  return passwords ? drafts : drafts.map(withoutSecrets);
}

/** Removes all passwords from a draft. User names are retained. */
export function withoutSecrets({ accessSecrets: _secrets, auth, ...rest }: ProfileDraft): ProfileDraft {
  return { ...rest, auth: auth.map(({ id, scheme, user }) => ({ id, scheme, user })) };
}

function readAny(text: string, home: HomeFolder | undefined): { readonly tool: Tool; readonly found: Found[] } {
  const json = /^[{[]/.test(text.trimStart()) ? parseJson(text) : undefined;
  const readers: readonly (readonly [Tool, () => Found[] | null])[] = [
    ['Zooscope', () => readTeamFile(json, home)],
    ['PrettyZoo', () => readPrettyZoo(json)],
    [
      'ZooNavigator',
      () => readZooNavigator(json === undefined ? variablesOfText(text) : variablesOfJson(json, variablesOfSnap(json))),
    ],
    ['ZooInspector', () => readZooInspector(text)],
  ];
  for (const [tool, read] of readers) {
    const found = read();
    if (found !== null) return { tool, found };
  }
  throw badFile(
    'no connections were found: expected prettyZoo.cfg, defaultConnectionSettings.cfg of ZooInspector, the CONNECTION_ variables of ZooNavigator, or connections exported by Zooscope',
  );
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.trimStart());
  } catch (error) {
    // Do not pass on the parser's message, because it quotes the file and may include passwords.
    const position = /at position (\d+)/.exec(String(error))?.[1];
    if (position === undefined) throw badFile('the JSON of the file is damaged or cut off');
    throw badFile(
      `the JSON of the file is damaged in line ${text.slice(0, text.length - text.trimStart().length + Number(position)).split('\n').length}`,
    );
  }
}

function entryOf({ name, settings, notes }: Found, index: number): ImportEntry {
  const unusable = (...why: readonly string[]): ImportEntry => ({
    name: name === '' ? `#${index + 1}` : maskLogins(name),
    state: 'unusable',
    draft: null,
    passwords: 0,
    notes: [...why],
  });
  if (settings === null) return unusable(...notes);
  const read = readConnectString(settings.connectString);
  if (!read.ok) return unusable(connectProblem(read.fault));
  const { access = PROFILE_DEFAULTS.access } = settings;
  if ((access.sasl && access.kerberos) ?? (access.ssh && access.kubernetes))
    return unusable('it has both SASL and Kerberos, or both SSH and Kubernetes');
  const isLocal = !isTunnelled(access) && read.target.servers.every(({ host }) => isLoopback(host));
  const title = (name.trim() === '' ? read.text : name).slice(0, NAME_MAX);
  const parsed = v.safeParse(ProfileDraft, {
    ...PROFILE_DEFAULTS,
    ...(isLocal ? {} : CAREFUL),
    ...settings,
    id: null,
    name: title,
    connectString: read.text,
  });
  if (!parsed.success) return unusable(issueNote(parsed.issues[0]));
  const draft = parsed.output;
  const secrets = [...draft.auth.map(({ secret }) => secret), ...Object.values(draft.accessSecrets ?? {})];
  return {
    name: draft.name,
    state: 'new',
    draft,
    passwords: secrets.filter((secret) => typeof secret === 'string').length,
    notes: [...new Set(notes)],
  };
}

/** Returns a key that is equal for connections with the same servers, route and users. */
function identityOf(draft: ProfileDraft, home: HomeFolder | undefined): string {
  const way = accessSummary({ auth: draft.auth, access: portable(draft.access, (path) => home?.expand(path) ?? path) });
  return JSON.stringify([draft.connectString, way]);
}

const nameKey = (group: string | null, name: string): string => JSON.stringify([group, name]);

/** Returns the draft's name, with a number appended if that name is already in use, and marks the result as used. */
function takeName({ group, name }: ProfileDraft, taken: Set<string>): string {
  let free = name;
  for (let n = 2; taken.has(nameKey(group, free)); n++) free = `${name.slice(0, NAME_MAX - ` (${n})`.length)} (${n})`;
  taken.add(nameKey(group, free));
  return free;
}
