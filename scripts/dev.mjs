/**
 * `npm run dev [-- --port PORT]` serves the UI with hot module replacement, on the real backend and a local ensemble.
 * With `--production-rig`, it connects to the production rig instead, and with `--mid-size` or `--tight` to a variant.
 * The backend's build, its data and Vite's cache are all in out/dev. Delete that folder to start from scratch.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { watchBackend } from './dev/backend-build.mjs';
import { BackendProcess } from './dev/backend-process.mjs';
import { startViteServer } from './dev/view-server.mjs';
import { importSource } from './lib/import-source.mjs';
import { startInteractiveRig } from './lib/interactive-rig.mjs';

const DEFAULT_PORT = 7190;

const root = join(import.meta.dirname, '..');
const devDirectory = join(root, 'out', 'dev');

/** @param {string} line */
const log = (line) => void process.stderr.write(`dev: ${line}\n`);

/** @param {string} message @param {number} exitCode @returns {never} */
function fail(message, exitCode) {
  log(message);
  process.exit(exitCode);
}

function readOptions() {
  const usage = 'Usage: npm run dev [-- [--port PORT] [--production-rig] [--mid-size] [--tight]]';
  try {
    const { values } = parseArgs({
      options: {
        port: { type: 'string' },
        'production-rig': { type: 'boolean' },
        'mid-size': { type: 'boolean' },
        tight: { type: 'boolean' },
      },
    });
    const { port = String(DEFAULT_PORT), tight = false, 'mid-size': midSize = false } = values;
    const usesRig = values['production-rig'] ?? (tight || midSize);
    if (/^\d+$/.test(port) && Number(port) <= 65_535)
      return { port: Number(port), usesRig, variant: { tight, midSize } };
    return fail(`The port must be a number from 0 to 65535, not "${port}". ${usage}`, 2);
  } catch (error) {
    return fail(`${/** @type {Error} */ (error).message}. ${usage}`, 2);
  }
}

// Vite's build would otherwise set this to "production", which turns off hot module replacement for Vue components.
process.env['NODE_ENV'] = 'development';

const { port, usesRig, variant } = readOptions();
const { acquireInstanceLock } = await importSource('src/platform/files/instance-lock.ts');
const lock = await acquireInstanceLock(devDirectory);
if (lock === null) fail(`Another dev server is already running in ${root}. Use that one, or stop it first.`, 1);

const { default: buildConfig } = await importSource('electron.vite.config.ts');
const { SECURITY_HEADERS } = await importSource('src/app/shared/node/security-headers.ts');
const { WEBSOCKET_URL_PATH, SESSION_CHECK_URL_PATH, KEY_EXCHANGE_URL_PATH, FILE_TRANSFER_URL_PATH } =
  await importSource('src/app/shared/contract/wire-api.ts');

const appDirectory = join(devDirectory, 'app');
const dataDirectory = join(devDirectory, usesRig ? 'rig-data' : 'data');
// Each rig is a new ensemble at a new address, so the data of an earlier run does not apply to it.
if (usesRig) rmSync(dataDirectory, { recursive: true, force: true });
const rig = usesRig ? await startInteractiveRig(log, variant).catch((error) => fail(error.message, 1)) : undefined;
const ensemble = rig && {
  address: rig.address,
  logIn: (await importSource('test/support/production-rig-login.ts')).logInAsRigOperator,
};
const backend = new BackendProcess({ appDirectory, dataDirectory, ensemble, log });

// One Ctrl-C sends two signals, one from the terminal and one from npm. The handler stays registered, so that the
// second signal does not interrupt the shutdown.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => void backend.close().then(() => process.exit(0)));
}

log('Building the backend…');
await watchBackend({
  root,
  appDirectory,
  mainConfig: buildConfig.main,
  onBuilt: () => backend.restart(),
  onError: (message) => log(`The backend does not compile. Fix the error and save again.\n${message}`),
});
const url = await startViteServer({
  root,
  cacheDirectory: join(devDirectory, 'vite'),
  rendererConfig: buildConfig.renderer,
  headers: SECURITY_HEADERS,
  backendPaths: [WEBSOCKET_URL_PATH, SESSION_CHECK_URL_PATH, KEY_EXCHANGE_URL_PATH, FILE_TRANSFER_URL_PATH],
  port,
  backend,
}).catch(async (error) => {
  await backend.close();
  return fail(`Cannot serve the view: ${error.message}. Choose another port with --port.`, 1);
});
await backend.waitUntilReady();
process.stdout.write(`Zooscope: ${url}\n`);
