/**
 * Detects text that looks like a secret, and redacts it generously, for logs and other text that leaves the app.
 * masks.ts narrows that for the window. Detection must take linear time.
 */

import { FORM_HINT, findInlineSecrets } from './inline-secrets.ts';
import { findLogins } from './login-secrets.ts';
import { findValueEnd, listHintedNames, listNamedValues, NAME_HINT, type NamedValue } from './named-values.ts';
import { findNestedSecrets } from './nested-secrets.ts';
import { findAddressPasswords, findPathSecret } from './path-secrets.ts';
import { findInPropertiesFile } from './properties-secrets.ts';
import { isPropertiesName } from './properties-text.ts';
import { isSecretName } from './secret-names.ts';
import { memoizeByName, type FoundSecret, type SecretSpan } from './secret-spans.ts';
import { findAnchoredSecrets, findInYaml } from './yaml-secrets.ts';

export { isSecretName };
export type { SecretSpan };

export const SECRET_MASK = '••••••';

/** Counts the masks in a text, including those that JSON or a properties file has escaped. */
export const countSecretMasks = (text: string): number => text.match(/(?:•|\\u2022){6}/g)?.length ?? 0;

/** What the window's masks do differently from redaction. */
export interface MaskRules {
  /** Returns the secret in the value of a secret name. */
  readonly locate: (name: string, nameStart: number, start: number) => SecretSpan | null;
  /** Says that a dotted name is no secret, although it has a word such as `token`. */
  readonly isExempt: (name: string) => boolean;
  /** Says that a value is no secret, although its name or its position suggests one. */
  readonly isReadable: (found: FoundSecret) => boolean;
  /** The positions of the YAML aliases whose anchors the caller finds by itself. */
  readonly skippedAliases: ReadonlySet<number> | undefined;
}

/**
 * A text without any of these has no secret that it shows by itself, so most texts need no further scan. Joined into
 * one pattern, they would take longer.
 */
const SECRET_HINTS = [NAME_HINT, new RegExp(FORM_HINT, 'i')];

export const mayContainSecret = (text: string): boolean => SECRET_HINTS.some((hint) => hint.test(text));

/**
 * Returns the ranges of the secrets in a text, sorted and without overlaps. Without `rules`, they are for redaction.
 *
 * @param path The name or the path of the znode, if the text is its value.
 */
export function findSecretSpans(text: string, path = '', rules?: MaskRules): SecretSpan[] {
  const isHidden = (found: FoundSecret): boolean => found.end > found.start && !rules?.isReadable(found);
  const byPath = path === '' ? null : findPathSecret(text, path);
  const spans = byPath !== null && isHidden(byPath) ? [byPath] : [];
  if (!mayContainSecret(text)) return spans;

  const isSecret = (name: string, parent?: string): boolean =>
    parent === undefined ? isSecretName(name) && !rules?.isExempt(name) : !rules?.isExempt(`${parent}.${name}`);
  const locate = ({ name, nameStart, start }: NamedValue): SecretSpan | null =>
    rules ? rules.locate(name, nameStart, start) : { start, end: findValueEnd(text, nameStart, start) ?? start };

  const hinted = listHintedNames(text);
  const secretNames = hinted.filter(memoizeByName(isSecretName));
  const named = listNamedValues(text, secretNames.filter(memoizeByName(isSecret)));
  const isProperties = isPropertiesName(path);
  const others = [
    ...findNestedSecrets(text, secretNames, isSecret),
    ...(isProperties && secretNames.length > 0 ? findInPropertiesFile(text, isSecret) : []),
    ...findInlineSecrets(text, secretNames, isSecret),
    ...findAddressPasswords(text, path),
    ...findLogins(text, hinted, isProperties, locate),
    ...findKubernetesData(text, locate),
  ];

  const listHidden = (found: FoundSecret[]) => found.filter(isHidden).map(({ start, end }) => ({ start, end }));
  const direct = mergeSpans([...spans, ...locateNamedValues(named, locate, rules), ...listHidden(others)]);
  if (!text.includes('&')) return direct;

  return mergeSpans([...direct, ...listHidden([...findAnchoredSecrets(text, direct, rules?.skippedAliases)])]);
}

function locateNamedValues(
  names: readonly NamedValue[],
  locate: (named: NamedValue) => SecretSpan | null,
  rules?: MaskRules,
): SecretSpan[] {
  const spans: SecretSpan[] = [];
  let readableEnd = 0;

  for (const named of names) {
    const span = named.nameStart < (spans.at(-1)?.end ?? 0) ? null : locate(named);
    if (span === null || span.end <= span.start) continue;

    // A readable value is searched for secrets. Nothing in it is exempt again, which keeps the time linear.
    if (named.start >= readableEnd && rules?.isReadable({ ...span, name: named.name })) readableEnd = span.end;
    else spans.push(span);
  }

  return spans;
}

const SECRET_KIND = /kind"?: *["']?Secret\b/;
const isDataField = (name: string): boolean => name === 'data' || name === 'stringData';

/** Everything in the data of a Kubernetes Secret is one, whatever its name. */
function* findKubernetesData(text: string, locate: (named: NamedValue) => SecretSpan | null): Generator<SecretSpan> {
  if (!SECRET_KIND.test(text)) return;

  let offset = 0;
  for (const document of text.split(/^(?=---)/m)) {
    if (SECRET_KIND.test(document)) {
      const inBraces = listNamedValues(document, listHintedNames(document, /data/))
        .filter(({ name }) => isDataField(name))
        .map(({ name, nameStart, start }) => ({ name, nameStart: offset + nameStart, start: offset + start }));
      yield* locateNamedValues(inBraces, locate);

      const isSecret = (name: string, parent?: string): boolean => parent !== undefined || isDataField(name);
      for (const { start, end } of findInYaml(document, isSecret, /data/))
        yield { start: offset + start, end: offset + end };
    }
    offset += document.length;
  }
}

export function mergeSpans(unsorted: SecretSpan[]): SecretSpan[] {
  const spans: SecretSpan[] = [];
  for (const span of unsorted.sort((a, b) => a.start - b.start)) {
    const last = spans.at(-1);
    if (last === undefined || span.start >= last.end) spans.push(span);
    else spans[spans.length - 1] = { start: last.start, end: Math.max(last.end, span.end) };
  }
  return spans;
}

/** Whether a znode appears to hold a secret, judging by its name or its data. */
export const nodeContainsSecret = (name: string, text: string): boolean =>
  (text !== '' && isSecretName(name)) || findSecretSpans(text, name).length > 0;

const ENCODED_PARAMETER = /(?<=%3F|%26)([\w.-]{1,200})%3D[^/]*?(?=%26|\/|$)/gi;
const ENCODED_PASSWORD = /(%3A%2F%2F[\w.-]{0,200}%3A)(?:(?!%2F|%3F)[^/]){1,600}(?=%40)/gi;

/** Masks the passwords and tokens in a path whose segments are percent-encoded URLs, as Dubbo's are. */
export function maskSecretsInPath(path: string): string {
  return path
    .replace(ENCODED_PASSWORD, `$1${SECRET_MASK}`)
    .replace(ENCODED_PARAMETER, (whole, name: string) => (isSecretName(name) ? `${name}%3D${SECRET_MASK}` : whole));
}

/** Masks the secrets in a text, such as the `x` in `db.password=x` or `"apiToken": "x"`. */
export const maskSecretsInText = (text: string, path = ''): string => replaceSpans(text, findSecretSpans(text, path));

export function replaceSpans(
  text: string,
  spans: readonly SecretSpan[],
  replace = (_secret: string) => SECRET_MASK,
): string {
  return (
    spans
      .map(({ start, end }, at) => text.slice(spans[at - 1]?.end ?? 0, start) + replace(text.slice(start, end)))
      .join('') + text.slice(spans.at(-1)?.end ?? 0)
  );
}
