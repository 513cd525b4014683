/** Deletes a subtree in the desktop app with the calls of its Delete dialog, and undoes the deletion. */
import { setTimeout as delay } from 'node:timers/promises';
import { startDesktop } from './desktop.mjs';

/** The limit that the Delete dialog passes. A larger subtree is deleted by a job, as on the command line. */
export const MAX_WINDOW_DELETE_NODES = 100_000;
const STARTUP_MS = 3_000;
const POLL_MS = 100;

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
  const { id: profileId } = await call('profiles.save', {
    ...{ id: null, name: 'bench', group: null, colour: 'blue', environment: 'development', readOnly: false },
    ...{ connectString, sessionTimeoutMs: 30_000, connectTimeoutMs: 5_000, canBeReadOnly: false },
    ...{ juteMaxBuffer: 1_048_575, auth: [] },
  });
  const { connectionId } = await call('connections.open', { profileId });
  return {
    pid: app.pid,
    quit: app.quit,
    /** @param {string} path @returns {Promise<{ token: string, nodes: number }>} */
    preview: (path) =>
      call('node.deletePreview', { connectionId, path, limit: MAX_WINDOW_DELETE_NODES, jobId: 'scan' }),
    /** @param {string} path @param {{ token: string, nodes: number }} preview */
    async delete(path, { token, nodes }) {
      const { deleted } = await call('node.delete', { connectionId, path, token, jobId: 'delete' });
      if (deleted !== nodes) throw new Error(`The window deleted ${deleted} of ${nodes} znodes.`);
    },
    async undoLastOperation() {
      const { operations } = await call('history.list', { profileId, path: null, below: false, from: 0, count: 1 });
      const { operationId } = operations[0];
      let job = await call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' });
      for (const { jobId } = job; job.endedAtMs === null; await delay(POLL_MS))
        job = (await call('jobs.list', {})).find((/** @type {{ jobId: string }} */ each) => each.jobId === jobId);
      if (job.state !== 'done') throw new Error(`The undo job ended in the state ${job.state}.`);
    },
  };
}
