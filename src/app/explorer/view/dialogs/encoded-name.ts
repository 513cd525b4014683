/** Finds the name in a typed path that URL encoding would change, such as the URL of a Dubbo rule. */

import { decodeUrlEncodedName, findPathViolation, joinPath } from '#core/model/znode-path.ts';

export interface NameEncoding {
  readonly parent: string;
  readonly encodedPath: string;
  /** Whether the name is a URL. Its slashes make the path invalid unless it is encoded. */
  readonly isUrl: boolean;
}

/** Encodes like Java's URLEncoder, because Dubbo finds a znode by encoding its URL again. Only a URL gets `+` for a space. */
function encodeName(name: string, isUrl: boolean): string {
  const encoded = encodeURIComponent(name.replace(/\p{Surrogate}/gu, '\ufffd'));
  const toEscape = (char: string): string => `%${char.charCodeAt(0).toString(16).toUpperCase()}`;
  return isUrl ? encoded.replace(/[!'()~]/g, toEscape).replaceAll('%20', '+') : encoded;
}

/** Returns null if the name is already encoded or needs no encoding. */
export function findNameEncoding(path: string): NameEncoding | null {
  const urlStart = path.search(/\/[a-z][\w+.-]*:\/\//i);
  const isUrl = urlStart >= 0;
  const slash = isUrl ? urlStart : path.lastIndexOf('/');
  const parent = path.slice(0, slash) || '/';
  const name = path.slice(slash + 1);
  if (slash < 0 || findPathViolation(parent) !== null || (!isUrl && decodeUrlEncodedName(name) !== null)) return null;
  const encoded = encodeName(name, isUrl);
  return encoded === name ? null : { parent, encodedPath: joinPath(parent, encoded), isUrl };
}
