/** Formats and parses the two kinds of link to a tab: the fragment of the browser's URL, and `zk://` links. */

import { formatAddress, haveCommonServer } from '#core/model/server-address.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { decodeUrlEncodedName, describeInvalidPath, isInSubtree } from '#core/model/znode-path.ts';
import { maskSecretsInText } from '#core/values/secrets.ts';
import { parseViewTabId } from '../../shared/view/i18n/command-name.ts';
import { recognizeEnsembleAddress } from '#app/connections/core/app-config/address.ts';
import { isNonZnodeTabPath } from './tab-set.ts';
import { findView } from '../../shared/view/base/views.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

export interface PageLocation {
  /** The name or the ID of a saved connection. For an opened file, it is the ID of the open connection. */
  readonly connection: string;
  readonly tab: string | null;
}

export interface ZkLink {
  readonly connectString: string;
  readonly tab: string | null;
}

function hasSecret(name: string): boolean {
  const text = decodeUrlEncodedName(name) ?? name;
  return maskZnodeNames(name) !== name || maskSecretsInText(text) !== text;
}

/**
 * Returns the tab that a link may name. A znode's name can contain a password, as in a Dubbo provider's URL. The link
 * then names the nearest ancestor without one.
 */
export function toLinkableTab(tab: string): string {
  const names = tab.split('/');
  const secretAt = names.findIndex(hasSecret);
  if (secretAt === -1) return tab;
  return isNonZnodeTabPath(tab) ? parseViewTabId(tab).name : names.slice(0, secretAt).join('/') || '/';
}

/** Also escapes the characters that chat programs treat as the end of a link. */
const encode = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll('%2F', '/')
    .replace(/[!'()*]|\.$/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);

const formatTabParameter = (tab: string): string =>
  `${isNonZnodeTabPath(tab) ? 'view' : 'path'}=${encode(toLinkableTab(tab))}`;

/** Returns the tab that the parameters name, or null if they name no valid path and no known view. */
function parseTabParameter(parameters: URLSearchParams): string | null {
  const path = parameters.get('path');
  if (path !== null) return describeInvalidPath(path) === null ? path : null;
  const view = parameters.get('view') ?? '';
  return findView(parseViewTabId(view).name)?.location === 'tab' ? view : null;
}

/** Returns a URL fragment such as `#connection=prod&path=/app`. It is empty for the start page. */
export function formatPageFragment(location: PageLocation | null): string {
  if (location === null) return '';
  return `#connection=${encode(location.connection)}${location.tab === null ? '' : `&${formatTabParameter(location.tab)}`}`;
}

export function parsePageFragment(fragment: string): PageLocation | null {
  const parameters = new URLSearchParams(fragment.slice(1));
  const connection = parameters.get('connection');
  return connection === null ? null : { connection, tab: parseTabParameter(parameters) };
}

/** Returns a link such as `zk://zk1:2181,zk2:2181/chroot?path=/app`, or null if the connect string is invalid. */
export function formatZkLink(connectString: string, tab: string): string | null {
  const parsed = tryParseConnectString(connectString);
  if (!parsed.ok) return null;
  const servers = parsed.target.servers.map(formatAddress);
  return `zk://${servers.join(',')}${encode(parsed.target.chroot) || '/'}?${formatTabParameter(tab)}`;
}

/** Parses a `zk://` link, or returns null if it names no servers. */
export function parseZkLink(link: string): ZkLink | null {
  const connectString = recognizeEnsembleAddress(link)?.connectString;
  if (connectString === undefined) return null;
  const tab = parseTabParameter(new URLSearchParams(/\?(.*)/.exec(link.trim())?.[1]));
  if (tab === null) return { connectString, tab };
  try {
    return { connectString: connectString.replace(/\/.*/, decodeURIComponent), tab };
  } catch {
    return null;
  }
}

/**
 * Returns the tab that a link opens in a connection, relative to the connection's chroot. Returns null if the two share
 * no server, or if the link points outside the chroot.
 */
export function resolveZkLink(link: ZkLink, connectString: string): string | null {
  const linked = tryParseConnectString(link.connectString);
  const own = tryParseConnectString(connectString);
  if (!linked.ok || !own.ok || link.tab === null) return null;
  if (!haveCommonServer(linked.target.servers, own.target.servers)) return null;
  if (isNonZnodeTabPath(link.tab)) return linked.target.chroot === own.target.chroot ? link.tab : null;
  const absolute = linked.target.chroot + (link.tab === '/' ? '' : link.tab) || '/';
  return isInSubtree(absolute, own.target.chroot || '/') ? absolute.slice(own.target.chroot.length) || '/' : null;
}
