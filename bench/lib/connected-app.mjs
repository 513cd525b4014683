/// <reference lib="dom" />
/** Starts the desktop app with an open connection, and lets a benchmark call the backend from the page. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

const PROFILE_ID = '0123456789abcdef';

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

/** Runs in the page. @param {string} profileId @returns {Promise<{ connectionId: string, profileId: string }>} */
async function openConnection(profileId) {
  const { callBackend } = /** @type {BenchWindow} */ (/** @type {unknown} */ (window));
  const { connectionId } = await callBackend('connections.open', { profileId });
  return { connectionId, profileId };
}

/**
 * Saves the connection before the launch. Without one, the app would start a local ensemble and show that instead.
 * @param {string} dataDirectory @param {number} port
 */
function writeSavedConnection(dataDirectory, port) {
  const profile = {
    id: PROFILE_ID,
    name: 'Benchmark',
    group: null,
    colour: 'blue',
    environment: 'development',
    readOnly: false,
    connectString: `127.0.0.1:${port}`,
    sessionTimeoutMs: 30_000,
    connectTimeoutMs: 5_000,
    canBeReadOnly: false,
    juteMaxBuffer: 1_048_575,
    auth: [],
    labId: null,
    lastOpenedMs: null,
  };
  writeFileSync(join(dataDirectory, 'profiles.json'), JSON.stringify({ schema: 1, profiles: [profile] }));
}

/**
 * Starts the app and waits until it shows the tree of a server on the loopback interface.
 * @param {Awaited<ReturnType<typeof import('./desktop.mjs').startDesktop>>} desktop @param {number} port
 */
export async function launchConnectedApp(desktop, port) {
  const dataDirectory = desktop.createDirectory();
  writeSavedConnection(dataDirectory, port);
  const app = await desktop.launch('app', { dataDirectory });
  const waitFor = async (/** @type {string} */ selector) => {
    const deadlineMs = Date.now() + 60_000;
    while (!(await app.page.evaluate((text) => document.querySelector(text) !== null, selector).catch(() => false))) {
      if (Date.now() > deadlineMs) throw new Error(`The window did not show ${selector} within a minute.`);
      await delay(100);
    }
  };
  await waitFor('button');
  await app.page.evaluate(defineCallBackend);
  const connection = await app.page.evaluate(openConnection, PROFILE_ID);
  // A page shows the open connection when it loads.
  await app.page.call('Page.reload');
  await waitFor('[data-key="/zookeeper"]');
  await app.page.evaluate(defineCallBackend);
  return { ...app, ...connection };
}
