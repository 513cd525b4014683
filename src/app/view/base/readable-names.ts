/** Makes URL-encoded znode names, such as those of Dubbo providers, readable. The results are for display only. */

import { decodeUrlEncodedName } from '../../../core/model/znode-path.ts';
import { maskSecretsInPath, maskSecretsInText } from '../../../core/values/secrets.ts';

export interface ReadableName {
  /** The short part that distinguishes the znode from its siblings, such as `10.0.0.7:20880 1.0.0`. */
  readonly label: string;
  /** The whole decoded name, with its secrets masked. */
  readonly decoded: string;
  /** The text that a list shows after the label: the whole URL, or else the stored name. */
  readonly detail: string;
}

const URL_PATTERN = /^[\w+.-]+:\/\/(?:[^/?]*@)?([^/?]+)[^?]*\??(.*)$/s;

/**
 * Decodes a URL-encoded name. Sibling URLs share a long prefix, so the label of a URL starts with its address.
 *
 * @returns Null if the name is not URL-encoded.
 */
export function decodeReadableName(name: string): ReadableName | null {
  const plain = name.includes('%') ? decodeUrlEncodedName(name) : null;
  if (plain === null) return null;
  const decoded = maskSecretsInText(plain);
  const [, address, query = ''] = URL_PATTERN.exec(plain) ?? [];
  if (address === undefined) return { label: decoded, decoded, detail: maskSecretsInPath(name) };
  const getParameter = (key: string): string =>
    query
      .split('&')
      .find((pair) => pair.startsWith(`${key}=`))
      ?.slice(key.length + 1) ?? '';
  // A consumer has no port, so only its application and process distinguish it from others on the same host.
  const keys = /:\d+$/.test(address) ? ['group', 'version'] : ['application', 'pid', 'group', 'version'];
  return {
    label: [address, ...keys.map(getParameter)].filter((part) => part !== '').join(' '),
    decoded,
    detail: decoded,
  };
}

/** Replaces each URL-encoded segment of a path, or of the end of a path, with its short label. */
export const toReadablePath = (path: string): string =>
  path
    .split('/')
    .map((name) => decodeReadableName(name)?.label ?? name)
    .join('/');
