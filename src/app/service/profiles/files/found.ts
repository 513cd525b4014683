/** What the readers of connection files have in common. Must hold: no note repeats what may be a password. */

import type { BaseIssue } from 'valibot';
import { getDotPath } from 'valibot';
import type { ProfileDraft } from '../../../contract/connections.ts';
import { takesNoCredentials } from '../../../../core/model/acl.ts';
import { UsageError } from '../../../../core/model/errors.ts';

/** A connection as a file has it: not checked yet. */
export interface Found {
  /** Empty: it is called after its servers. */
  readonly name: string;
  /** Null: it cannot be read, and a note says why. */
  readonly settings: (Partial<ProfileDraft> & Pick<ProfileDraft, 'connectString'>) | null;
  readonly notes: readonly string[];
}

/** Of a file as a whole. */
export const badFile = (message: string): UsageError => new UsageError('BadConnectionFile', message);

/** Names the field and any fixed choices, but not its value. */
export function issueNote(issue: BaseIssue<unknown>): string {
  const name = getDotPath(issue) ?? 'as a whole';
  if (issue.type !== 'picklist') return `the setting ${name} is missing or cannot be used`;
  // Valibot formats the choices as ("a" | "b").
  const choices = (issue.expected ?? '').replace(/[()"]/g, '').replaceAll(' | ', ', ');
  return `the setting ${name} must be one of: ${choices}`;
}

/** A member of what may be an object. */
export const memberOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;

/** A member that is a text; else an empty one. */
export function textOf(value: unknown, name: string): string {
  const member = memberOf(value, name);
  return typeof member === 'string' ? member : '';
}

/** The arguments of `addauth` as credentials; none, and a note, where they are not whole or would end the session. */
export function authOf(written: string, data: string, notes: string[]): ProfileDraft['auth'] {
  const scheme = /^\W*digest\W*$/i.test(written) ? 'digest' : written;
  const colon = data.indexOf(':');
  if (scheme === 'digest' && colon > 0)
    return [{ id: null, scheme, user: data.slice(0, colon), secret: data.slice(colon + 1) }];
  if (takesNoCredentials(scheme)) {
    notes.push(`credentials of the scheme ${scheme}, which no server takes, were left out`);
    return [];
  }
  if (scheme !== 'digest' && scheme !== '' && data !== '') return [{ id: null, scheme, user: '', secret: data }];
  notes.push('credentials that are not written out as digest:user:password were left out');
  return [];
}

/** Other tools take any timeout, and leave it to the servers to bound it. */
export function timeoutsOf(session: unknown, connect: unknown): Partial<ProfileDraft> {
  const within = (value: unknown, min: number, max: number): number =>
    Math.min(max, Math.max(min, Math.round(Number(value))));
  return {
    ...(Number(session) > 0 ? { sessionTimeoutMs: within(session, 1_000, 3_600_000) } : {}),
    ...(Number(connect) > 0 ? { connectTimeoutMs: within(connect, 100, 600_000) } : {}),
  };
}
