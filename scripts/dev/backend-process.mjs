/** Runs the unmodified `zooscope serve` for the dev server, one process at a time. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export const LOOPBACK_ADDRESS = '127.0.0.1';

/**
 * How long to wait for the backend to exit before killing it. The backend limits its own shutdown to 12 seconds, so a
 * process that needs longer is stuck.
 */
const STOP_TIMEOUT_MS = 15_000;
/**
 * The backend inherits only these ZOOSCOPE_ environment variables. Other ZOOSCOPE_ variables may hold the developer's
 * real folders and passwords.
 */
const INHERITED_VARIABLES = ['ZOOSCOPE_LOG', 'ZOOSCOPE_SSH', 'ZOOSCOPE_SSH_CONFIG', 'ZOOSCOPE_KUBECTL'];

/**
 * @typedef {object} BackendInstance
 * @property {string} id Identifies this run of the backend. It is not a secret.
 * @property {number} port
 * @property {string} token
 */

/** Manages the backend process. It emits `ready` with the BackendInstance after each start. */
export class BackendProcess extends EventEmitter {
  /** The running backend, or null while it is not accepting requests. @type {BackendInstance | null} */
  instance = null;
  #options;
  /** @type {import('node:child_process').ChildProcess | null} */
  #child = null;
  #queue = Promise.resolve();
  #restartPending = false;
  #closed = false;
  #port = 0;

  /**
   * @param {object} options
   * @param {string} options.appDirectory
   * @param {string} options.dataDirectory
   * @param {{ address: string, logIn: (url: string) => Promise<void> }} [options.ensemble] An ensemble to open instead of
   *   the local one, and a function that gives the started backend its credentials.
   * @param {(line: string) => void} options.log
   */
  constructor(options) {
    super();
    this.#options = options;
  }

  /** Starts the backend, after stopping the current process if there is one. */
  restart() {
    if (this.#restartPending) return;
    this.#restartPending = true;
    this.#queue = this.#queue.then(async () => {
      if (this.#child !== null) this.#options.log('Restarting the backend…');
      await this.#stop();
      // The backend's cookie is named after its port. Reusing the port keeps cookies from piling up in the browser.
      if (!(await isPortFree(this.#port))) this.#port = 0;
      this.#restartPending = false;
      if (!this.#closed) this.#start();
    });
  }

  /** @returns {Promise<BackendInstance>} */
  async waitUntilReady() {
    return this.instance ?? (await once(this, 'ready'))[0];
  }

  /** Stops the backend permanently. The backend stops its ensemble before it exits. */
  close() {
    this.#closed = true;
    this.#queue = this.#queue.then(() => this.#stop());
    return this.#queue;
  }

  #start() {
    const { appDirectory, dataDirectory, ensemble, log } = this.#options;
    const preload = new URL('stop-with-parent.mjs', import.meta.url).href;
    const command = [join(appDirectory, 'out', 'main', 'cli.js'), 'serve', '--host', LOOPBACK_ADDRESS];
    const target = ensemble === undefined ? selectLocalEnsemble(dataDirectory) : ['--connect', ensemble.address];
    const options = ['--port', String(this.#port), ...target];
    const child = spawn(process.execPath, ['--enable-source-maps', '--import', preload, ...command, ...options], {
      env: createEnvironment(dataDirectory),
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
      // Start the backend in its own process group, so that it does not receive Ctrl-C. The dev server already tells it
      // to stop, and Ctrl-C would count as a second request.
      detached: process.platform !== 'win32',
    });
    this.#child = child;
    const stdout = /** @type {import('node:stream').Readable} */ (child.stdout);
    createInterface({ input: stdout }).on('line', async (line) => {
      const address = /^Zooscope: (http\S+)$/.exec(line)?.[1];
      if (address === undefined) return void process.stdout.write(`${line}\n`);
      await ensemble?.logIn(address).catch((error) => log(`Cannot log in to the ensemble: ${error.message}`));
      if (this.#child === child) this.#setReady(new URL(address));
    });
    child.once('exit', (code, signal) => {
      if (this.#child !== child) return;
      this.#child = null;
      this.instance = null;
      log(`The backend exited (${signal ?? `code ${code}`}). It starts again when you save one of its source files.`);
    });
  }

  /** @param {URL} url */
  #setReady(url) {
    this.#port = Number(url.port);
    this.instance = { id: randomUUID(), port: this.#port, token: url.searchParams.get('token') ?? '' };
    this.#options.log('The backend is ready.');
    this.emit('ready', this.instance);
  }

  async #stop() {
    const child = this.#child;
    this.#child = null;
    this.instance = null;
    if (child === null) return;
    const exited = once(child, 'exit');
    const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS);
    if (child.connected) child.disconnect();
    await exited;
    clearTimeout(timer);
  }
}

/** @param {string} dataDirectory */
function createEnvironment(dataDirectory) {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !name.toUpperCase().startsWith('ZOOSCOPE_') || INHERITED_VARIABLES.includes(name),
  );
  return {
    ...Object.fromEntries(inherited),
    ZOOSCOPE_HOME: dataDirectory,
    ZOOSCOPE_EXPORTS: join(dataDirectory, 'exports'),
    ZOOSCOPE_KEYCHAIN: 'no',
  };
}

/**
 * Returns the backend arguments that open the local ensemble. On the first run, no arguments are needed, because the
 * backend then creates and opens a local ensemble by itself.
 *
 * @param {string} dataDirectory
 */
function selectLocalEnsemble(dataDirectory) {
  try {
    /** @type {{ name: string, labId: string | null }[]} */
    const profiles = JSON.parse(readFileSync(join(dataDirectory, 'profiles.json'), 'utf8')).profiles;
    // Choose a local ensemble with a unique name. The backend refuses to start if `--connection` matches more than one
    // saved connection.
    const local = profiles.find(
      ({ name, labId }) => labId !== null && profiles.filter((other) => other.name === name).length === 1,
    );
    return local === undefined ? [] : [`--connection=${local.name}`];
  } catch {
    // The file does not exist before the first run. If it is damaged, the backend reports that.
    return [];
  }
}

/** @param {number} port @returns {Promise<boolean>} */
function isPortFree(port) {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, LOOPBACK_ADDRESS, () => server.close(() => resolve(true)));
  });
}
