/** Finds the settings of logins.ts in a text. The time must stay linear. */

import { findInSpacedLines } from './inline-secrets.ts';
import { findLoginStart, isUserAndPassword, mayNameLogin } from './logins.ts';
import { listNamedValues, type NamedValue } from './named-values.ts';
import { findIndirectValues } from './nested-secrets.ts';
import { findInPropertiesFile } from './properties-secrets.ts';
import { memoizeByName, type FoundSecret, type HintedName, type SecretSpan } from './secret-spans.ts';

/** Matches a user of a JAAS file, whose value is the password, as in `user_app="pw1"`. */
const JAAS_USER = /^user_./;
/** These names hold a login if they are nested below `auth`, at most MAX_DISTANCE_TO_AUTH characters later. */
const NESTED_NAME = /^(?:payload|(?:user[._-]?)?info)$/i;
const MAX_DISTANCE_TO_AUTH = 100;
const MAX_SEARCH_FACTOR = 20;
/** Matches the ports in `zk-auth:2888:3888`. */
const PORTS = /^\d{1,5}:\d{1,5}/;
const QUOTED = /^(\\?["']|)([^]*?)\1$/;

/** Narrows a setting's value to its credential. Returns null if it has none. */
export function locateLogin(text: string, name: string, span: SecretSpan): SecretSpan | null {
  const [, quote = '', value = ''] = QUOTED.exec(text.slice(span.start, span.end)) ?? [];
  const offset = value === '' ? null : findLoginStart(name, value);
  if (offset === null) return null;

  return offset === 0 ? span : { start: span.start + quote.length + offset, end: span.end - quote.length };
}

function qualifyName(text: string, { name, nameStart }: NamedValue): string {
  const before = NESTED_NAME.test(name) ? text.slice(Math.max(0, nameStart - MAX_DISTANCE_TO_AUTH), nameStart) : '';
  return /\bauth\b/.test(before) ? 'auth.info' : name;
}

/** Without a space after it, a colon may be part of an address such as `zk-auth:2181`, or of an ACL entry. */
function isPartOfWord(text: string, { name, nameStart, start }: NamedValue, { end }: SecretSpan): boolean {
  if (text.slice(nameStart, start) !== `${name}:`) return false;

  const value = text.slice(start, end);
  return name === 'digest' || PORTS.test(value) || !isUserAndPassword(value);
}

function* findNamedLogins(
  text: string,
  names: readonly NamedValue[],
  locate: (named: NamedValue) => SecretSpan | null,
): Generator<SecretSpan> {
  const isJaas = text.includes('LoginModule');
  let searchedEnd = 0;
  let budget = MAX_SEARCH_FACTOR * text.length;

  for (const named of names) {
    const name = qualifyName(text, named);
    const isJaasUser = isJaas && JAAS_USER.test(name) && /^\\?"/.test(text.slice(named.start, named.start + 2));
    if (named.nameStart < searchedEnd || !(isJaasUser || mayNameLogin(name))) continue;
    // A map or a list is no login, but may contain one.
    if (/^(?:\[|\{\s*\\?")/.test(text.slice(named.start, named.start + 20))) continue;

    const span = locate(named);
    if (span === null) continue;

    // Values that contain each other would take quadratic time, so beyond the budget they count as logins.
    budget -= span.end - span.start;
    const login = isJaasUser || budget < 0 ? span : locateLogin(text, name, span);
    if (login === null || (budget >= 0 && isPartOfWord(text, named, span))) continue;

    searchedEnd = span.end;
    yield login;
  }
}

/** Finds the logins that do not directly follow their name and a separator. */
function* findIndirectLogins(text: string, names: readonly HintedName[], isProperties: boolean): Generator<SecretSpan> {
  const settings: FoundSecret[] = [
    ...findIndirectValues(text, names, (name, parent) => parent !== undefined || mayNameLogin(name)),
    ...findInSpacedLines(text, names, mayNameLogin),
    ...(isProperties ? findInPropertiesFile(text, mayNameLogin) : []),
  ];

  for (const { name, start, end } of settings) {
    const login = name === undefined ? null : locateLogin(text, name, { start, end });
    if (login !== null) yield login;
  }
}

/** @param locate Returns the range of the value that follows a name. */
export function* findLogins(
  text: string,
  hinted: readonly HintedName[],
  isProperties: boolean,
  locate: (named: NamedValue) => SecretSpan | null,
): Generator<SecretSpan> {
  const names = hinted.filter(
    memoizeByName((name) => mayNameLogin(name) || JAAS_USER.test(name) || NESTED_NAME.test(name)),
  );
  if (names.length === 0) return;

  yield* findNamedLogins(text, listNamedValues(text, names), locate);
  yield* findIndirectLogins(text, names, isProperties);
}
