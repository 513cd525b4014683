/**
 * Restricts what pages can do. They cannot navigate away from the app, open windows, embed web views, get extra
 * permissions or access the network.
 */

import type { App, Session, Shell, WebContents } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import { isAppPageUrl } from './app-scheme.ts';

/** The sites that the app's links may open in the system browser. */
const EXTERNAL_LINK_HOSTS: ReadonlySet<string> = new Set(['zookeeper.apache.org', 'github.com', 'issues.apache.org']);

/** The permissions of the app's own page: copying, pasting into an editor, and showing alert notifications. */
const ALLOWED_PERMISSIONS: ReadonlySet<string> = new Set([
  'clipboard-sanitized-write',
  'clipboard-read',
  'notifications',
]);

const LOCAL_SCHEMES: ReadonlySet<string> = new Set(['app:', 'blob:', 'data:', 'devtools:']);

/** Blocks navigation away from the app, new windows and webviews in every page that Electron creates from now on. */
export function lockDownPages(app: App, shell: Shell, logger: Logger): void {
  app.on('web-contents-created', (_event, contents) => lockDownPage(contents, shell, logger));
}

function lockDownPage(contents: WebContents, shell: Shell, logger: Logger): void {
  const blockNavigation = (event: { preventDefault(): void }, url: string): void => {
    // Allow navigation to the app's own page, because a reload counts as such a navigation.
    if (isAppPageUrl(url)) return;
    event.preventDefault();
    logger.log('warn', `blocked navigation to ${url}`);
  };
  contents.on('will-navigate', (event) => blockNavigation(event, event.url));
  contents.on('will-redirect', (event) => blockNavigation(event, event.url));
  contents.on('will-frame-navigate', (event) => blockNavigation(event, event.url));
  contents.on('will-attach-webview', (event) => event.preventDefault());
  contents.setWindowOpenHandler(({ url }) => {
    if (isAllowedExternalUrl(url)) void shell.openExternal(url).catch(() => undefined);
    else logger.log('warn', `blocked the link ${url}`);
    return { action: 'deny' };
  });
}

/**
 * Whether a URL may be opened in the system browser. It must use https, name an allowed host, and have no port or
 * credentials.
 */
export function isAllowedExternalUrl(url: string): boolean {
  if (!URL.canParse(url)) return false;
  const { protocol, hostname, port, username, password } = new URL(url);
  return (
    protocol === 'https:' && EXTERNAL_LINK_HOSTS.has(hostname) && port === '' && username === '' && password === ''
  );
}

/** Restricts the permissions and network access of the Electron session that all windows share. */
export function lockDownElectronSession(session: Session): void {
  // Without this, Chromium downloads dictionaries from an external host on first start, even though spell checking is
  // off.
  session.setSpellCheckerLanguages([]);
  session.setPermissionRequestHandler((contents, permission, callback) => {
    callback(ALLOWED_PERMISSIONS.has(permission) && isAppPageUrl(contents.getURL()));
  });
  session.setPermissionCheckHandler(
    (_contents, permission, origin) => ALLOWED_PERMISSIONS.has(permission) && isAppPageUrl(origin),
  );
  session.setDevicePermissionHandler(() => false);
  session.webRequest.onBeforeRequest(({ url }, callback) => {
    callback({ cancel: !URL.canParse(url) || !LOCAL_SCHEMES.has(new URL(url).protocol) });
  });
}
