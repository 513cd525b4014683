/** Serves the UI with Vite, using the options and security headers of the production build. */
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { createServer, normalizePath } from 'vite';
import { LOOPBACK_ADDRESS } from './backend-process.mjs';
import { BackendProxy } from './backend-proxy.mjs';

const PAGE_SCRIPT = join(import.meta.dirname, 'page-reconnect.js');

/**
 * Starts Vite's dev server, which runs until this process exits.
 *
 * @param {object} options
 * @param {string} options.root The repository root.
 * @param {string} options.cacheDirectory
 * @param {import('vite').UserConfig} options.rendererConfig The `renderer` section of the production build config.
 * @param {Record<string, string>} options.headers
 * @param {readonly string[]} options.backendPaths
 * @param {number} options.port If this port is in use, Vite takes the next free one.
 * @param {import('./backend-process.mjs').BackendProcess} options.backend
 * @returns {Promise<string>} The URL that logs a browser in.
 */
export async function startViteServer({ root, cacheDirectory, rendererConfig, headers, backendPaths, port, backend }) {
  const proxy = new BackendProxy(backend, backendPaths);
  const server = await createServer({
    ...rendererConfig,
    configFile: false,
    clearScreen: false,
    cacheDir: cacheDirectory,
    plugins: [rendererConfig.plugins, createBackendPlugin(backend, proxy), omitSourceMaps(cacheDirectory)],
    server: {
      host: LOOPBACK_ADDRESS,
      port,
      headers,
      cors: false,
      // Limit the files that Vite serves, because it requires no login. By default it serves the whole repository,
      // which includes the backend's data.
      fs: { allow: [join(root, 'src'), realpathSync(join(root, 'node_modules')), cacheDirectory, PAGE_SCRIPT] },
    },
  });
  await server.listen();
  const address = /** @type {import('node:net').AddressInfo} */ (server.httpServer?.address());
  return `http://${LOOPBACK_ADDRESS}:${address.port}/?token=${proxy.token}`;
}

/**
 * @param {import('./backend-process.mjs').BackendProcess} backend
 * @param {BackendProxy} proxy
 * @returns {import('vite').Plugin}
 */
function createBackendPlugin(backend, proxy) {
  return {
    name: 'zooscope-backend',
    configureServer({ middlewares, httpServer, ws }) {
      middlewares.use((request, response, next) => proxy.handleRequest(request, response, next));
      httpServer?.on('upgrade', (request, socket, head) => proxy.handleUpgrade(request, socket, head));
      // Any local process can open Vite's WebSocket, so these messages must not contain a token.
      backend.on('ready', ({ id }) => ws.send('zooscope:backend', { id }));
      ws.on('zooscope:get-backend', (_data, client) => {
        if (backend.instance !== null) client.send('zooscope:backend', { id: backend.instance.id });
      });
    },
    transformIndexHtml() {
      const src = `/@fs/${normalizePath(PAGE_SCRIPT).replace(/^\//, '')}`;
      return [{ tag: 'script', attrs: { type: 'module', src }, injectTo: 'head' }];
    },
  };
}

/**
 * Returns a plugin that removes the source maps of pre-bundled packages. Vite would inline about 20 MB of them, which
 * slows down every page load.
 *
 * @param {string} cacheDirectory
 * @returns {import('vite').Plugin}
 */
function omitSourceMaps(cacheDirectory) {
  const prefix = normalizePath(cacheDirectory);
  return {
    name: 'zooscope-omit-package-source-maps',
    transform: (code, id) => (id.startsWith(prefix) ? { code, map: { mappings: '' } } : null),
  };
}
