/** Deletes a subtree in the desktop app with the calls of its Delete dialog, and undoes the deletion. */
import { setTimeout as delay } from 'node:timers/promises';
import { startDesktop } from './desktop.mjs';
import { openWindowConnection } from './window-connection.mjs';

const STARTUP_MS = 3_000;

/**
 * Calls the backend through the preload script's bridge. Runs inside the page.
 * @param {{ id: string, command: string, params: object }} call
 * @returns {Promise<any>}
 */
function callBackend({ id, command, params }) {
  const bridge = /** @type {any} */ (globalThis).zooscope;
  return new Promise((resolve, reject) => {
    const stopListening = bridge.onFrame((/** @type {any} */ { i, r: outcome }) => {
      if (i !== id) return;
      stopListening();
      if (outcome.ok) resolve(JSON.stringify(outcome.value, (_, v) => (typeof v === 'bigint' ? String(v) : v)));
      else reject(new Error(`${command} failed: ${outcome.failure.message}`));
    });
    bridge.send({ t: 'q', m: 'call', a: [id, command, params], i: id });
  }).then(JSON.parse);
}

/** Starts the desktop app and connects it to a server. @param {string} connectString */
export async function openConnectedWindow(connectString) {
  const app = await (await startDesktop()).launch('app');
  await delay(STARTUP_MS);
  const call = (/** @type {string} */ command, /** @type {object} */ params) =>
    app.page.evaluate(callBackend, { id: crypto.randomUUID(), command, params });
  return { pid: app.pid, quit: app.quit, ...(await openWindowConnection(call, connectString)) };
}
