/**
 * Converts between a connection profile and the form in the connection dialog, and validates the form. A saved password
 * is never loaded into the form. The form only records whether to keep, replace or delete it.
 */

import type { AccessSettings, ConnectionPasswordName } from '../contract/access.ts';
import type { ProfileDraft, RequiredSecret } from '../contract/connections.ts';
import { findFreeProfileName, getQualifiedProfileName, MAX_PROFILE_NAME_LENGTH } from '../contract/profile-name.ts';
import {
  toAccessForm,
  accessFormToSettings,
  validateAccessForm,
  getPasswordOwners,
  getPasswordUpdatesFromForm,
  type AccessSettingsForm,
} from './access-form.ts';
import { MAX_CONNECT_STRING_LENGTH } from '#core/model/connect-string.ts';
import { validateConnectString } from './connect-string.ts';
import { suggestConnectionName } from './default-connection-name.ts';
import type { MessageKey } from '../../shared/view/i18n/i18n.ts';
import type { MessageParams } from '../../shared/view/i18n/use-text.ts';
import { validateAuthScheme } from './validate-auth-scheme.ts';

export interface CredentialsForm {
  /** The key of this entry in the rendered list. */
  readonly key: number;
  id: string | null;
  /** The authentication scheme. For any scheme except `digest`, this is `other` and `schemeName` holds the name. */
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

export interface ProfileForm {
  id: string | null;
  access: AccessSettingsForm;
  /**
   * The access settings in the saved profile, without the form's edits. The saved passwords belong to the files and
   * users in these settings.
   */
  readonly savedAccess: AccessSettings;
  /** The names of the access passwords that are saved. */
  readonly savedPasswordNames: readonly ConnectionPasswordName[];
  /** The digest credentials of the saved profile whose password is saved. */
  readonly savedDigests: readonly { readonly id: string; readonly user: string }[];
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
  auth: CredentialsForm[];
}

export interface FormFieldError {
  readonly key: MessageKey;
  readonly params?: MessageParams;
}

/** Validation errors keyed by field name. Errors in credentials use the key `auth.<key>.<field>`. */
export type ProfileFormErrors = ReadonlyMap<string, FormFieldError>;

let lastKey = 0;

export function createCredentialsForm(): CredentialsForm {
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
 * Converts a profile draft to the dialog's form.
 *
 * @param savedAuth The IDs of the credentials whose secret is saved.
 * @param savedPasswordNames The names of the access passwords that are saved.
 */
export function toProfileForm(
  draft: ProfileDraft,
  savedAuth: readonly string[],
  savedPasswordNames: readonly ConnectionPasswordName[] = [],
): ProfileForm {
  return {
    id: draft.id,
    access: toAccessForm(draft.access),
    savedAccess: draft.access,
    savedPasswordNames,
    savedDigests: draft.auth.flatMap(({ id, scheme, user }) =>
      scheme === 'digest' && id !== null && savedAuth.includes(id) ? [{ id, user }] : [],
    ),
    // If the saved name is the one generated from the connect string, leave the field empty. The name is then generated
    // again when the user edits the connect string.
    name: draft.name === suggestConnectionName(draft.connectString) ? '' : draft.name,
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
      ...createCredentialsForm(),
      id,
      scheme: scheme === 'digest' ? 'digest' : 'other',
      schemeName: scheme === 'digest' ? '' : scheme,
      user,
      saved: id !== null && savedAuth.includes(id),
    })),
  };
}

/**
 * Returns the ID of the saved digest credentials whose password the SASL login takes over. That happens if the form
 * replaces them with a new SASL login of the same user, and no password was typed.
 */
function findDigestPasswordForSasl({ access, auth, savedAccess, savedDigests }: ProfileForm): string | undefined {
  const saslUser = access.saslUser.trim();
  if (access.login !== 'sasl' || access.passwords.sasl !== '' || savedAccess.sasl?.user === saslUser) return undefined;
  return savedDigests.find(({ id, user }) => user === saslUser && !auth.some((entry) => entry.id === id))?.id;
}

/**
 * Returns the text for an empty password field. It says which password the connection would use.
 *
 * @param needs The secrets that the saved connection needs but that are not in storage.
 */
export function getAccessPasswordPlaceholder(
  form: ProfileForm,
  name: ConnectionPasswordName,
  needs: readonly RequiredSecret[],
): MessageKey | undefined {
  const digestId = name === 'sasl' ? findDigestPasswordForSasl(form) : undefined;
  const hasSameOwner =
    getPasswordOwners(accessFormToSettings(form.access))[name] === getPasswordOwners(form.savedAccess)[name];
  if (digestId === undefined && !hasSameOwner) return undefined;
  const need = needs.find(({ id, kind }) => (digestId === undefined ? kind === name : id === digestId));
  // SASL takes over only a stored digest password, not one that was entered at a prompt.
  if (need !== undefined)
    return need.answered && digestId === undefined ? 'connection.secretGiven' : 'connection.secretUnknown';
  return digestId !== undefined || form.savedPasswordNames.includes(name) ? 'connection.secretKept' : undefined;
}

const NO_NAMES: ReadonlySet<string> = new Set();

const getGroup = ({ group }: ProfileForm): string | null => (group.trim() === '' ? null : group.trim());

/**
 * Returns the name that a connection gets if its name field is empty.
 *
 * @param takenNames The qualified names that the connection must not have.
 */
export const getDefaultProfileName = (form: ProfileForm, takenNames: ReadonlySet<string>): string =>
  findFreeProfileName({ group: getGroup(form), name: suggestConnectionName(form.connectString) }, takenNames);

/** Converts the form to the draft that is saved. The form must be valid. */
export function formToProfileDraft(form: ProfileForm, takenNames = NO_NAMES): ProfileDraft {
  const accessSecrets = getPasswordUpdatesFromForm(form.access, form.savedAccess, form.savedPasswordNames);
  const saslPasswordFrom = findDigestPasswordForSasl(form);
  return {
    id: form.id,
    access: accessFormToSettings(form.access),
    ...(Object.keys(accessSecrets).length === 0 ? {} : { accessSecrets }),
    ...(saslPasswordFrom === undefined ? {} : { saslPasswordFrom }),
    name: form.name.trim() === '' ? getDefaultProfileName(form, takenNames) : form.name.trim(),
    group: getGroup(form),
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
      ...getSecretUpdate(entry),
    })),
  };
}

function getSecretUpdate({ secret, forget }: CredentialsForm): { secret?: string | null } {
  if (secret !== '') return { secret };
  return forget ? { secret: null } : {};
}

const RANGES = {
  sessionTimeoutMs: [1_000, 3_600_000],
  connectTimeoutMs: [100, 600_000],
  juteMaxBuffer: [1_024, 2_147_483_647],
} as const;

export function validateProfileForm(form: ProfileForm, takenNames = NO_NAMES): ProfileFormErrors {
  const problems = new Map<string, FormFieldError>();
  const name = form.name.trim();
  const qualifiedName = getQualifiedProfileName({ group: getGroup(form), name });
  if (name.length > MAX_PROFILE_NAME_LENGTH)
    problems.set('name', { key: 'connection.problem.tooLong', params: { max: MAX_PROFILE_NAME_LENGTH } });
  else if (takenNames.has(qualifiedName))
    problems.set('name', { key: 'connection.problem.nameTaken', params: { name: qualifiedName } });
  const parsed = validateConnectString(form.connectString);
  if (!parsed.ok) {
    const { what, entry } = parsed.problem;
    problems.set('connectString', {
      key: `connection.problem.${what}`,
      params: { entry, why: entry, max: MAX_CONNECT_STRING_LENGTH },
    });
  }
  for (const field of ['sessionTimeoutMs', 'connectTimeoutMs', 'juteMaxBuffer'] as const) {
    const [min, max] = RANGES[field];
    const text = form[field].trim();
    const ok = /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max;
    if (!ok) problems.set(field, { key: 'connection.problem.number', params: { min, max } });
  }
  for (const entry of form.auth) validateCredentials(entry, problems);
  for (const [field, problem] of validateAccessForm(form.access)) problems.set(`access.${field}`, problem);
  return problems;
}

function validateCredentials(entry: CredentialsForm, problems: Map<string, FormFieldError>): void {
  const toFieldName = (field: string): string => `auth.${entry.key}.${field}`;
  if (entry.scheme === 'other') {
    const key = entry.schemeName.trim() === '' ? 'connection.problem.scheme' : validateAuthScheme(entry.schemeName);
    if (key !== null) problems.set(toFieldName('schemeName'), { key });
  } else if (entry.user.trim() === '') {
    problems.set(toFieldName('user'), { key: 'connection.problem.user' });
  } else if (entry.user.includes(':')) {
    problems.set(toFieldName('user'), { key: 'connection.problem.colon' });
  }
  // The form requires a password only for new credentials. If saved credentials have no password, the app prompts for
  // it when it opens the connection.
  if (entry.scheme === 'digest' && entry.secret === '' && entry.id === null) {
    problems.set(toFieldName('secret'), { key: 'connection.problem.secret' });
  }
}
