/// <reference lib="dom" />
/** Starts the desktop app with an open connection, and lets a benchmark call the backend from the page. */
import { setTimeout as delay } from 'node:timers/promises';

/** @typedef {(command: string, params: object) => Promise<any>} CallBackend */
/** @typedef {Window & { zooscope: any, callBackend: CallBackend }} BenchWindow */

/** Defines `window.callBackend`. It listens only during a call, because each listener gets a copy of every frame. */
function defineCallBackend() {
  const page = /** @type {BenchWindow} */ (/** @type {unknown} */ (window));
  const pending = new Map();
  let lastId = 0;
  let stopListening = () => {};
  page.callBackend = (command, params) =>
    new Promise((resolve, reject) => {
      if (pending.size === 0)
        stopListening = page.zooscope.onFrame((/** @type {any} */ frame) => pending.get(frame.i)?.(frame.r));
      const id = `bench-${++lastId}`;
      pending.set(id, (/** @type {any} */ outcome) => {
        pending.delete(id);
        if (pending.size === 0) stopListening();
        if (outcome.ok) resolve(outcome.value);
        else reject(new Error(`${command}: ${outcome.failure.message}`));
      });
      page.zooscope.send({ t: 'q', m: 'call', i: id, a: [id, command, params] });
    });
}

/** @param {string} connectString @returns {Promise<{ connectionId: string, profileId: string }>} */
async function openConnection(connectString) {
  const { callBackend } = /** @type {BenchWindow} */ (/** @type {unknown} */ (window));
  const { id: profileId } = await callBackend('profiles.save', {
    id: null,
    name: 'Benchmark',
    group: null,
    colour: 'blue',
    environment: 'development',
    readOnly: false,
    connectString,
    sessionTimeoutMs: 30_000,
    connectTimeoutMs: 5_000,
    canBeReadOnly: false,
    juteMaxBuffer: 1_048_575,
    auth: [],
  });
  const { connectionId } = await callBackend('connections.open', { profileId });
  return { connectionId, profileId };
}

/**
 * Starts the app and waits until it shows the tree of a server on the loopback interface.
 * @param {Awaited<ReturnType<typeof import('./desktop.mjs').startDesktop>>} desktop @param {number} port
 * @param {Parameters<typeof desktop.launch>[1]} [options]
 */
export async function launchConnectedApp(desktop, port, options) {
  const app = await desktop.launch('app', options);
  const waitFor = async (/** @type {string} */ selector) => {
    const deadlineMs = Date.now() + 60_000;
    while (!(await app.page.evaluate((text) => document.querySelector(text) !== null, selector).catch(() => false))) {
      if (Date.now() > deadlineMs) throw new Error(`The window did not show ${selector} within a minute.`);
      await delay(100);
    }
  };
  await waitFor('button');
  await app.page.evaluate(defineCallBackend);
  const connection = await app.page.evaluate(openConnection, `127.0.0.1:${port}`);
  // A page shows the open connection when it loads.
  await app.page.call('Page.reload');
  await waitFor('[data-key="/zookeeper"]');
  await app.page.evaluate(defineCallBackend);
  return { ...app, ...connection };
}
