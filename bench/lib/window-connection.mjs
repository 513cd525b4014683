/** Makes the backend calls of the window's dialogs, over any transport. */
import { setTimeout as delay } from 'node:timers/promises';

/** The limit that the Delete dialog passes. A larger subtree is deleted by a job, as on the command line. */
export const MAX_WINDOW_DELETE_NODES = 100_000;
const POLL_MS = 50;

/** @typedef {(command: string, params: object) => Promise<any>} CallBackend */
/** @typedef {Awaited<ReturnType<typeof openWindowConnection>>} WindowConnection */

/** Saves a connection, or updates the one of an earlier call, and opens it. @param {CallBackend} call @param {string} connectString */
export async function openWindowConnection(call, connectString) {
  const name = `bench ${connectString}`;
  const id = (await call('profiles.list', {})).find((/** @type {any} */ each) => each.name === name)?.id ?? null;
  const { id: profileId } = await call('profiles.save', {
    ...{ id, name, group: null, colour: 'blue', environment: 'development', readOnly: false },
    ...{ connectString, sessionTimeoutMs: 30_000, connectTimeoutMs: 5_000, canBeReadOnly: false },
    ...{ juteMaxBuffer: 1_048_575, auth: [] },
  });
  const { connectionId } = await call('connections.open', { profileId });
  /** Returns the final record of a job. @param {{ jobId: string }} started @throws Error unless the job is done. */
  const waitForJob = async ({ jobId }) => {
    for (; ; await delay(POLL_MS)) {
      const job = (await call('jobs.list', {})).find((/** @type {{ jobId: string }} */ each) => each.jobId === jobId);
      if (job.endedAtMs === null) continue;
      if (job.state === 'done') return job;
      throw new Error(`The ${job.work.kind} job ended in the state ${job.state}. ${job.failure?.message ?? ''}`);
    }
  };
  return {
    call,
    /** @type {string} */
    connectionId,
    waitForJob,
    getState: async () =>
      (await call('connections.list', {})).find((/** @type {any} */ each) => each.connectionId === connectionId),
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
      await waitForJob(await call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' }));
    },
  };
}
