/**
 * The web host serves the UI to browsers, directly or through a reverse proxy. It serves the renderer's files over
 * HTTP, and its RPC calls over a WebSocket.
 *
 * A client without the access token or the cookie only gets instructions for signing in. RPC calls also require the
 * page's key. Every response includes the security headers.
 */

import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { bracketIpv6 } from '../../core/model/server-address.ts';
import type { Logger } from '../../core/base/logger.ts';
import {
  ENTRY_CODE_META_NAME,
  FILE_TRANSFER_URL_PATH,
  KEY_EXCHANGE_URL_PATH,
  SESSION_CHECK_URL_PATH,
  WEBSOCKET_URL_PATH,
  WINDOW_LIMIT_HEADER,
  WINDOW_LIMIT_URL_PATH,
  MAX_RENDERER_FRAME_BYTES,
} from '../../app/shared/contract/wire-api.ts';
import { SECURITY_HEADERS } from '../../app/shared/node/security-headers.ts';
import { listStaticFiles, type StaticFile, type StaticFilesByUrlPath } from '../../app/shared/node/static-files.ts';
import { serveRendererRpc, type RendererDispatcherFactory } from '../../app/shared/node/renderer-session.ts';
import { serviceMessages } from '../../core/messages/service.ts';
import { UsageError } from '../../core/model/errors.ts';
import { listenExclusively } from '../../platform/network/listen-exclusively.ts';
import { HEALTH_CHECK_URL_PATH, WebAccessControl } from './access-control.ts';
import { BrowserFileTransferHandler } from './file-transfer-handler.ts';
import {
  describeWindowLimit,
  renderErrorPage,
  SIGN_IN_SCRIPT,
  SIGN_IN_SCRIPT_URL_PATH,
  type ErrorPageContent,
} from './error-page.ts';
import { removeBasePath, type PublicUrl } from './public-url.ts';
import { toReachableHost } from './reachable-host.ts';
import { DEFAULT_SOCKET_CHANNEL_LIMITS, createWebSocketChannel, type SocketChannelLimits } from './socket-channel.ts';

export interface WebHostOptions {
  readonly createDispatcher: RendererDispatcherFactory;
  /** The directory of the built renderer. */
  readonly folder: string;
  /** The folder for uploads and downloads. If omitted, file transfers are disabled. */
  readonly exports?: string;
  /** The path of a PNG file to serve as /favicon.ico. */
  readonly icon?: string;
  /** The host name or address to listen on. */
  readonly host: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** The URL of a reverse proxy through which browsers reach the web host. */
  readonly publicUrl?: PublicUrl | undefined;
  /** The access token. If it is omitted, a random one is generated. */
  readonly token?: string | undefined;
  /** The view-only token, and the backend of those who sign in with it. */
  readonly viewers?: { readonly token: string; readonly createDispatcher: RendererDispatcherFactory } | undefined;
  readonly logger: Logger;
  readonly limits?: Partial<SocketChannelLimits>;
}

export interface WebHost {
  /** The initial URL. It includes a generated token, but never a supplied one, because it is printed. */
  readonly url: string;
  /** Returns a sign-in URL that works only once and expires after two minutes. It can be used in place of `url`. */
  ticketUrl(): string;
  /** The address that the web host listens on, as a URL that contains no secret. */
  readonly origin: string;
  readonly port: number;
  /** Whether a browser window is connected. */
  hasWindows(): boolean;
  /** Disconnects all renderers and stops listening. */
  close(): Promise<void>;
}

/** The maximum number of connected browser windows, of the owner and of viewers each. Further connections are refused. */
export const MAX_BROWSER_CLIENTS = 64;
/** A WebSocket close code from RFC 6455, section 7.4.1. */
const GOING_AWAY = 1001;
const CLOSE_TIMEOUT_MS = 500;
/** Apart from these, a viewer gets only the page's own files. */
const VIEWER_PATHS = [
  SESSION_CHECK_URL_PATH,
  KEY_EXCHANGE_URL_PATH,
  HEALTH_CHECK_URL_PATH,
  SIGN_IN_SCRIPT_URL_PATH,
  WINDOW_LIMIT_URL_PATH,
];
export const API_PATHS = [WEBSOCKET_URL_PATH, FILE_TRANSFER_URL_PATH, ...VIEWER_PATHS];
const MAX_VIEWER_FRAME_BYTES = 1024 * 1024;

/**
 * Starts the web host.
 *
 * @throws A system error such as EADDRINUSE, EACCES or ENOTFOUND if it cannot listen, or ENOENT if the renderer is not
 *   built.
 */
export async function startWebHost(options: WebHostOptions): Promise<WebHost> {
  const files = await loadStaticFiles(options);
  const server = createServer({
    maxHeaderSize: 16 * 1024,
    requireHostHeader: false,
    // Disable the timeout, because uploading a large file can take a long time.
    requestTimeout: 0,
  });
  const port = await listenExclusively(server, { host: options.host, port: options.port });
  const { publicUrl, token, viewers } = options;
  const access = new WebAccessControl({ host: options.host, port, publicUrl, token, viewerToken: viewers?.token });
  const owner = createAudience(options.createDispatcher, MAX_RENDERER_FRAME_BYTES);
  const viewer = viewers && createAudience(viewers.createDispatcher, MAX_VIEWER_FRAME_BYTES);
  const limits = { ...DEFAULT_SOCKET_CHANNEL_LIMITS, ...options.limits };
  const site: Site = {
    access,
    basePath: publicUrl?.basePath ?? '/',
    files,
    getAudience: (isOwner) => (isOwner ? owner : viewer),
    fileTransfers: options.exports === undefined ? null : new BrowserFileTransferHandler(options.exports),
  };

  server.on('request', (message: IncomingMessage, response: ServerResponse) => {
    void handleRequest(message, response, site, options.logger);
  });
  server.on('upgrade', (message: IncomingMessage, stream: Duplex, head: Buffer) => {
    stream.on('error', () => stream.destroy());
    const audience = checkUpgrade(message, site);
    if ('status' in audience) return refuseUpgrade(stream, audience);
    audience.sockets.handleUpgrade(message, stream, head, (socket) => {
      serveRendererRpc(createWebSocketChannel(socket, limits), audience.createDispatcher, options.logger);
    });
  });

  server.on('clientError', (_error, stream) => {
    if (stream.writable) refuseUpgrade(stream, { status: '400 Bad Request', reason: 'The request is malformed.' });
    else stream.destroy();
  });

  const origin = `http://${bracketIpv6(toReachableHost(options.host))}:${port}`;
  const startPageUrl = (publicUrl?.origin ?? origin) + site.basePath;
  return {
    url: token === undefined ? `${startPageUrl}?token=${access.token}` : startPageUrl,
    ticketUrl: () => `${startPageUrl}?token=${access.issueTicket()}`,
    origin,
    port,
    hasWindows: () => owner.sockets.clients.size > 0,
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      await closeSockets([...owner.sockets.clients, ...(viewer?.sockets.clients ?? [])]);
      for (const audience of [owner, viewer]) audience?.sockets.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

/** The windows of one role. */
const createAudience = (createDispatcher: RendererDispatcherFactory, maxPayload: number) => ({
  createDispatcher,
  sockets: new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false, clientTracking: true }),
});
type Audience = ReturnType<typeof createAudience>;

const isFull = (audience?: Audience): boolean => (audience?.sockets.clients.size ?? 0) >= MAX_BROWSER_CLIENTS;

async function loadStaticFiles({ folder, icon }: WebHostOptions): Promise<StaticFilesByUrlPath> {
  const files = await listStaticFiles(folder);
  if (icon === undefined || files.has('/favicon.ico')) return files;
  return new Map([...files, ['/favicon.ico', { file: icon, type: 'image/png', immutable: false }]]);
}

/** Closes all WebSockets, and terminates those that do not complete the close handshake in time. */
async function closeSockets(clients: readonly WebSocket[]): Promise<void> {
  const ends = clients.map((socket) => new Promise<void>((resolve) => socket.once('close', () => resolve())));
  for (const socket of clients) {
    socket.resume();
    socket.close(GOING_AWAY, serviceMessages.backendStopped().text);
  }
  const timer = setTimeout(() => {
    for (const socket of clients) socket.terminate();
  }, CLOSE_TIMEOUT_MS);
  await Promise.all(ends);
  clearTimeout(timer);
}

interface Site {
  readonly access: WebAccessControl;
  /** The path of the app in the browser's address bar. It begins and ends with a slash. */
  readonly basePath: string;
  readonly files: StaticFilesByUrlPath;
  readonly getAudience: (isOwner: boolean) => Audience | undefined;
  readonly fileTransfers: BrowserFileTransferHandler | null;
}

async function handleRequest(
  message: IncomingMessage,
  response: ServerResponse,
  site: Site,
  logger: Logger,
): Promise<void> {
  for (const [name, value] of Object.entries(SECURITY_HEADERS)) response.setHeader(name, value);
  response.setHeader('Cache-Control', 'no-store');
  try {
    await route(message, response, site);
  } catch (error) {
    logger.log('warn', `failed to respond to a ${message.method ?? ''} request: ${String(error)}`);
    if (response.headersSent) response.destroy();
    else sendPage(response, site, 500, 'Internal server error', 'The file could not be read.');
  }
}

async function route(message: IncomingMessage, response: ServerResponse, site: Site): Promise<void> {
  const { access, basePath, files, fileTransfers } = site;
  const url = parseRequestTarget(message.url ?? '/', site);
  if (url === null) return sendPage(response, site, 400, 'Bad request', 'The URL is invalid.');
  if (`${url.pathname}/` === basePath && !isAppPath(url.pathname, site)) {
    // The page's relative URLs need the final slash.
    response.writeHead(308, { Location: basePath + url.search }).end();
    return undefined;
  }

  const decision = access.checkRequest(message, url);
  if (decision.kind === 'refused') {
    const title = decision.status === 401 ? 'Authorisation required' : 'Access denied';
    return sendPage(response, site, decision.status, title, decision.reason);
  }
  const isOpenToViewers = files.has(url.pathname) || VIEWER_PATHS.includes(url.pathname);
  if (decision.kind === 'allowed' && !decision.isOwner && !isOpenToViewers)
    return sendPage(response, site, 403, 'Access denied', 'This is not available with a view-only link.');

  if (
    fileTransfers !== null &&
    url.pathname === FILE_TRANSFER_URL_PATH &&
    (message.method === 'POST' || url.searchParams.has('code'))
  ) {
    return handleFileTransfer(message, response, site, fileTransfers, url.searchParams);
  }
  if (message.method !== 'GET' && message.method !== 'HEAD') {
    response.setHeader('Allow', 'GET, HEAD');
    return sendPage(response, site, 405, 'Method not allowed', 'This URL accepts only GET and HEAD requests.');
  }

  if (decision.kind === 'enter')
    return void response.writeHead(303, { 'Set-Cookie': decision.cookie, Location: decision.location }).end();
  if (decision.kind === 'key') return sendText(response, 200, 'text/plain', decision.key);
  if (decision.kind === 'allowed') return sendResource(response, site, url.pathname, decision.isOwner);

  const page = await readFile(files.get('/')?.file ?? '', 'utf8');
  const meta = `<meta name="${ENTRY_CODE_META_NAME}" content="${decision.code}">`;
  response.setHeader('Set-Cookie', decision.cookie);
  return sendText(response, 200, 'text/html', page.replace(/<\/head>|$/, `${meta}$&`));
}

async function sendResource(response: ServerResponse, site: Site, path: string, isOwner: boolean): Promise<void> {
  const isAtLimit = isFull(site.getAudience(isOwner));
  if (path === SESSION_CHECK_URL_PATH && isAtLimit) response.setHeader(WINDOW_LIMIT_HEADER, MAX_BROWSER_CLIENTS);
  if (path === SESSION_CHECK_URL_PATH || path === HEALTH_CHECK_URL_PATH) return void response.writeHead(204).end();
  if (path === SIGN_IN_SCRIPT_URL_PATH) return sendText(response, 200, 'text/javascript', SIGN_IN_SCRIPT);
  if (path === WINDOW_LIMIT_URL_PATH)
    return isAtLimit
      ? sendErrorPage(response, site, describeWindowLimit(MAX_BROWSER_CLIENTS))
      : void response.writeHead(303, { Location: site.basePath }).end();
  const file = site.files.get(path);
  if (file === undefined) return sendPage(response, site, 404, 'Not found', 'This page does not exist.');
  return sendFile(response.req, response, file);
}

/** Handles a request to `FILE_TRANSFER_URL_PATH`: an upload, a request for a download code, or a download. */
async function handleFileTransfer(
  message: IncomingMessage,
  response: ServerResponse,
  site: Site,
  fileTransfers: BrowserFileTransferHandler,
  query: URLSearchParams,
): Promise<void> {
  if (message.method !== 'POST') {
    if (await fileTransfers.sendDownload(query.get('code') ?? '', response)) return undefined;
    return sendPage(
      response,
      site,
      404,
      'Not found',
      'This download link was already used, or the file no longer exists. Start the download again in Zooscope.',
    );
  }
  const fileToDownload = query.get('take');
  response.setHeader('Content-Type', 'text/plain; charset=utf-8');
  try {
    response.end(
      fileToDownload === null
        ? await fileTransfers.receiveUpload(message, query.get('name') ?? '')
        : await fileTransfers.issueDownloadCode(fileToDownload),
    );
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // Close the connection to discard the rest of the upload.
    response.writeHead(409, { Connection: 'close' }).end(error.message);
  }
  return undefined;
}

/**
 * Parses a request target, which must be a path, and removes the base path from it. An absolute URL in the request line
 * is meant for proxies and is rejected.
 */
function parseRequestTarget(target: string, site: Site): URL | null {
  if (!target.startsWith('/') || !URL.canParse(target, 'http://host')) return null;
  const url = new URL(`http://host${target}`);
  url.pathname = removeBasePath(url.pathname, site.basePath, (path) => isAppPath(path, site));
  return url;
}

const isAppPath = (path: string, { files }: Site): boolean => files.has(path) || API_PATHS.includes(path);

async function sendFile(message: IncomingMessage, response: ServerResponse, file: StaticFile): Promise<void> {
  const body = message.method === 'HEAD' ? undefined : await readFile(file.file);
  response.setHeader('Content-Type', file.type);
  if (file.immutable) response.setHeader('Cache-Control', 'private, max-age=31536000, immutable');
  response.end(body);
}

function sendText(response: ServerResponse, status: number, type: string, text: string): void {
  response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8` });
  response.end(response.req.method === 'HEAD' ? undefined : text);
}

const sendErrorPage = (response: ServerResponse, { basePath }: Site, page: Omit<ErrorPageContent, 'basePath'>): void =>
  sendText(response, page.status, 'text/html', renderErrorPage({ ...page, basePath }));

const sendPage = (response: ServerResponse, site: Site, status: number, title: string, text: string): void =>
  sendErrorPage(response, site, { status, title, text });

interface UpgradeRefusal {
  readonly status: string;
  readonly reason: string;
}

function checkUpgrade(message: IncomingMessage, site: Site): UpgradeRefusal | Audience {
  const decision = site.access.checkUpgrade(message);
  if (decision.kind === 'refused') {
    return { status: decision.status === 401 ? '401 Unauthorized' : '403 Forbidden', reason: decision.reason };
  }
  const audience = site.getAudience(decision.kind === 'allowed' && decision.isOwner);
  if (audience === undefined || parseRequestTarget(message.url ?? '', site)?.pathname !== WEBSOCKET_URL_PATH)
    return { status: '404 Not Found', reason: 'Not found.' };
  if (isFull(audience))
    return {
      status: '503 Service Unavailable',
      reason: `The limit of ${MAX_BROWSER_CLIENTS} open windows has been reached.`,
    };
  return audience;
}

function refuseUpgrade(stream: Duplex, { status, reason }: UpgradeRefusal): void {
  const headers = {
    ...SECURITY_HEADERS,
    'Content-Type': 'text/plain; charset=utf-8',
    'Cache-Control': 'no-store',
    Connection: 'close',
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  stream.end(`HTTP/1.1 ${status}\r\n${lines.join('')}Content-Length: ${Buffer.byteLength(reason)}\r\n\r\n${reason}`);
}
