/**
 * Converts a profile draft to and from the form in the connection dialog, and validates that form. The form never
 * contains a saved secret, but it can keep, replace or delete one.
 */

import type { Access, AccessSecretName } from '../../../contract/access.ts';
import type { ProfileDraft } from '../../../contract/connections.ts';
import { accessFormOf, accessOfForm, accessProblems, passwordsOfForm, type AccessForm } from './access-form.ts';
import { CONNECT_STRING_MAX } from '../../../../core/model/connect-string.ts';
import { readConnectString } from '../../base/connect-string.ts';
import { nameOfServers } from '../../base/server-name.ts';
import type { MessageKey } from '../../i18n/i18n.ts';
import type { TextParams } from '../../i18n/use-text.ts';
import { schemeProblem } from './scheme-problem.ts';

export interface AuthForm {
  /** The key of this entry in the rendered list. */
  readonly key: number;
  id: string | null;
  /** For any scheme except `digest`, this is `other` and `schemeName` holds the name. */
  scheme: 'digest' | 'other';
  schemeName: string;
  user: string;
  /** The secret that the user has typed. An empty string keeps the saved secret. */
  secret: string;
  /** Whether a secret is saved for these credentials. */
  saved: boolean;
  /** Whether to delete the saved secret. */
  forget: boolean;
}

export interface DraftForm {
  id: string | null;
  access: AccessForm;
  /** The access settings as they are saved. The saved passwords belong to the files and users named here. */
  readonly before: Access;
  /** The names of the access passwords that are saved. */
  readonly kept: readonly AccessSecretName[];
  name: string;
  group: string;
  colour: ProfileDraft['colour'];
  environment: ProfileDraft['environment'];
  connectString: string;
  readOnly: boolean;
  canBeReadOnly: boolean;
  sessionTimeoutMs: string;
  connectTimeoutMs: string;
  juteMaxBuffer: string;
  auth: AuthForm[];
}

export interface Problem {
  readonly key: MessageKey;
  readonly params?: TextParams;
}

/** Validation errors keyed by field name. Errors in credentials use the key `auth.<key>.<field>`. */
export type Problems = ReadonlyMap<string, Problem>;

let lastKey = 0;

export function newAuth(): AuthForm {
  return {
    key: ++lastKey,
    id: null,
    scheme: 'digest',
    schemeName: '',
    user: '',
    secret: '',
    saved: false,
    forget: false,
  };
}

/**
 * @param savedAuth The ids of the credentials whose secret is saved.
 * @param kept The names of the access passwords that are saved.
 */
export function formOf(
  draft: ProfileDraft,
  savedAuth: readonly string[],
  kept: readonly AccessSecretName[] = [],
): DraftForm {
  return {
    id: draft.id,
    access: accessFormOf(draft.access),
    before: draft.access,
    kept,
    // A name that was derived from the servers is left empty, so that it follows changes to the servers.
    name: draft.name === nameOfServers(draft.connectString) ? '' : draft.name,
    group: draft.group ?? '',
    colour: draft.colour,
    environment: draft.environment,
    connectString: draft.connectString,
    readOnly: draft.readOnly,
    canBeReadOnly: draft.canBeReadOnly,
    sessionTimeoutMs: String(draft.sessionTimeoutMs),
    connectTimeoutMs: String(draft.connectTimeoutMs),
    juteMaxBuffer: String(draft.juteMaxBuffer),
    auth: draft.auth.map(({ id, scheme, user }) => ({
      ...newAuth(),
      id,
      scheme: scheme === 'digest' ? 'digest' : 'other',
      schemeName: scheme === 'digest' ? '' : scheme,
      user,
      saved: id !== null && savedAuth.includes(id),
    })),
  };
}

/** Converts the form to the draft that is saved. The form must be valid. */
export function draftOfForm(form: DraftForm): ProfileDraft {
  const accessSecrets = passwordsOfForm(form.access, form.before, form.kept);
  return {
    id: form.id,
    access: accessOfForm(form.access),
    ...(Object.keys(accessSecrets).length === 0 ? {} : { accessSecrets }),
    name: form.name.trim() === '' ? nameOfServers(form.connectString) : form.name.trim(),
    group: form.group.trim() === '' ? null : form.group.trim(),
    colour: form.colour,
    environment: form.environment,
    connectString: form.connectString.trim(),
    readOnly: form.readOnly,
    canBeReadOnly: form.canBeReadOnly,
    sessionTimeoutMs: Number(form.sessionTimeoutMs),
    connectTimeoutMs: Number(form.connectTimeoutMs),
    juteMaxBuffer: Number(form.juteMaxBuffer),
    auth: form.auth.map((entry) => ({
      id: entry.id,
      scheme: entry.scheme === 'digest' ? 'digest' : entry.schemeName.trim(),
      user: entry.scheme === 'digest' ? entry.user.trim() : '',
      ...secretOf(entry),
    })),
  };
}

function secretOf({ secret, forget }: AuthForm): { secret?: string | null } {
  if (secret !== '') return { secret };
  return forget ? { secret: null } : {};
}

const NAME_MAX = 200;
const RANGES = {
  sessionTimeoutMs: [1_000, 3_600_000],
  connectTimeoutMs: [100, 600_000],
  juteMaxBuffer: [1_024, 2_147_483_647],
} as const;

export function problemsOf(form: DraftForm): Problems {
  const problems = new Map<string, Problem>();
  if (form.name.trim().length > NAME_MAX)
    problems.set('name', { key: 'connection.problem.tooLong', params: { max: NAME_MAX } });
  const read = readConnectString(form.connectString);
  if (!read.ok) {
    const { what, entry } = read.problem;
    problems.set('connectString', {
      key: `connection.problem.${what}`,
      params: { entry, why: entry, max: CONNECT_STRING_MAX },
    });
  }
  for (const field of ['sessionTimeoutMs', 'connectTimeoutMs', 'juteMaxBuffer'] as const) {
    const [min, max] = RANGES[field];
    const text = form[field].trim();
    const ok = /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max;
    if (!ok) problems.set(field, { key: 'connection.problem.number', params: { min, max } });
  }
  for (const entry of form.auth) checkAuth(entry, problems);
  for (const [field, found] of accessProblems(form.access)) problems.set(`access.${field}`, found);
  return problems;
}

function checkAuth(entry: AuthForm, problems: Map<string, Problem>): void {
  const at = (field: string): string => `auth.${entry.key}.${field}`;
  if (entry.scheme === 'other') {
    const key = entry.schemeName.trim() === '' ? 'connection.problem.scheme' : schemeProblem(entry.schemeName);
    if (key !== null) problems.set(at('schemeName'), { key });
  } else if (entry.user.trim() === '') {
    problems.set(at('user'), { key: 'connection.problem.user' });
  } else if (entry.user.includes(':')) {
    problems.set(at('user'), { key: 'connection.problem.colon' });
  }
  // Only new credentials need a secret here. Saved credentials prompt for a missing secret when the connection is
  // opened.
  if (entry.scheme === 'digest' && entry.secret === '' && entry.id === null) {
    problems.set(at('secret'), { key: 'connection.problem.secret' });
  }
}

/** The default colour of a connection in each environment. */
export const ENVIRONMENT_COLOURS = {
  production: 'red',
  staging: 'yellow',
  development: 'blue',
  local: 'grey',
} as const;
