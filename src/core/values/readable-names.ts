/**
 * Formats znode names and paths for people: URL-encoded names, such as those of Dubbo providers, are decoded and their
 * secrets are masked. Input fields, copied paths and JSON need the stored path instead.
 */

import { escapeControlCharacters, escapeForDisplay, matchesTypedConfirmation } from '../model/display-escape.ts';
import { decodeUrlEncodedName } from '../model/znode-path.ts';
import { maskSecretsInPath, maskSecretsInText, SECRET_MASK } from './secrets.ts';

export interface ReadableName {
  /** The short part that distinguishes the znode from its siblings, such as `10.0.0.7:20880 1.0.0`. */
  readonly label: string;
  /** The whole decoded name, with its secrets masked. */
  readonly decoded: string;
  /** The whole URL, or else the stored name, because `a%20b` must not look like its sibling `a b`. */
  readonly detail: string;
}

const URL_PATTERN = /^([\w+.-]+:\/\/)([^/?]*@)?([^/?]+)(.*)$/s;
const PARAMETER_START = /(?<=[?&])(?=[\w.-]+=)/;

/** Masks each parameter separately, so that the parameters after a secret stay visible. A value may be another URL. */
const maskParameters = (text: string): string =>
  text
    .split(PARAMETER_START)
    .map((part, at, { length }) => {
      const end = at < length - 1 ? -1 : part.length;
      return maskSecretsInText(maskSecretsInPath(part.slice(0, end))) + part.slice(end);
    })
    .join('');

/** A URL is decoded even if it was cut inside an escape, as in a traffic report. */
const decodeName = (name: string): string | null =>
  /%3A%2F%2F/i.test(name)
    ? name.replace(/(?:%[\da-f]{2})+/gi, (escapes) => decodeUrlEncodedName(escapes) ?? escapes)
    : decodeUrlEncodedName(name);

/**
 * Decodes a URL-encoded name. Sibling URLs share a long prefix, so the label of a URL starts with its address.
 *
 * @returns Null if the name is not URL-encoded.
 */
export function decodeReadableName(name: string): ReadableName | null {
  if (!name.includes('%')) return null;
  const stored = maskSecretsInPath(name);
  const plain = decodeName(stored);
  if (plain === null) return stored === name ? null : { label: stored, decoded: stored, detail: stored };

  const [, scheme = '', user = '', address, rest = ''] = URL_PATTERN.exec(plain) ?? [];
  if (address === undefined) {
    const decoded = maskParameters(plain);
    return { label: decoded, decoded, detail: decoded === plain ? stored : decoded };
  }

  // A JDBC URL can have parameters directly after its address.
  const host = address.replace(/;.*/s, maskParameters);
  const decoded = scheme + user.replace(/:.*/s, `:${SECRET_MASK}@`) + host + maskParameters(rest);

  const parameters = decoded.split(/[?&]/);
  const getParameter = (key: string): string =>
    parameters.find((pair) => pair.startsWith(`${key}=`))?.slice(key.length + 1) ?? '';
  // A consumer has no port, so only its application and process distinguish it from others on the same host.
  const keys = /:\d+$/.test(host) ? ['group', 'version'] : ['application', 'pid', 'group', 'version'];
  return { label: [host, ...keys.map(getParameter)].filter((part) => part !== '').join(' '), decoded, detail: decoded };
}

const formatNames = (path: string, form: keyof ReadableName): string =>
  escapeForDisplay(
    path.includes('%') ? path.replace(/[^/]+/g, (name) => decodeReadableName(name)?.[form] ?? name) : path,
  );

/** Formats a whole path or name. In a template, use `NodeName`. */
export const formatZnodePath = (path: string): string => formatNames(path, 'detail');

/**
 * Like `formatZnodePath`, but shortens each URL to its label. If a neighbour has the same label, as a restarted provider
 * does, the first part that differs is added.
 */
export function formatZnodeLabel(path: string, neighbours: readonly string[] = []): string {
  const label = formatNames(path, 'label');
  if (!path.includes('%')) return label;
  const listParts = (each: string): string[] => formatZnodePath(each).split(/[/?&]/);
  const twins = neighbours.filter((other) => other !== path && formatNames(other, 'label') === label);
  const differences = twins
    .map(listParts)
    .flatMap((others) => listParts(path).find((part) => !others.includes(part)) ?? []);
  // Names that differ only in a secret are numbered.
  const identical = twins.filter((other) => formatZnodePath(other) === formatZnodePath(path));
  if (identical.length > 0) differences.push(`(${identical.filter((other) => other < path).length + 1})`);
  return [label, ...new Set(differences)].join(' ');
}

const replaceNamesInText = (text: string, replace: (word: string) => string): string =>
  text.includes('%') ? text.replace(/[^\s/"“”，。：；、（）]+/g, replace) : text;

/** Formats the znode names within a message, and escapes its control characters. */
export const formatPathsInText = (text: string): string =>
  escapeControlCharacters(
    replaceNamesInText(text, (word) => {
      const detail = decodeReadableName(word)?.detail ?? word;
      return detail === word ? word : escapeForDisplay(detail);
    }),
  );

/** Masks the secrets that `formatZnodePath` masks in a name. It is decoded only if the encoded form hides a secret. */
export function maskZnodeName(name: string): string {
  const decoded = decodeReadableName(name)?.decoded;
  if (decoded === undefined) return name;
  const masked = maskSecretsInPath(name);
  return decoded === (decodeName(masked) ?? masked) ? masked : escapeControlCharacters(decoded);
}

/** Masks the secrets in the names of a path or text, and keeps the other names as they are stored. */
export const maskZnodeNames = (text: string): string => replaceNamesInText(text, maskZnodeName);

/** Matches a command for the user to run: a line of its own, or `"zooscope …"` within a sentence. */
const PRINTED_COMMAND = /(^ *zooscope [a-z].*|"zooscope [a-z][^"\n]*")/m;

/** Like `maskZnodeNames`, for the output of a command. A command in the text keeps its paths, so that it still works. */
export function maskNamesInMessage(text: string): string {
  if (!text.includes('%')) return text;

  // The commands are at the odd indexes.
  const parts = text.split(PRINTED_COMMAND);
  return parts.map((part, at) => (at % 2 === 0 ? maskZnodeNames(part) : part)).join('');
}

/** Whether the user has typed a znode's label or its stored name to confirm a write. */
export const matchesTypedZnodeName = (typed: string, name: string): boolean =>
  typed === formatZnodeLabel(name) || matchesTypedConfirmation(typed, name);
