/** The bulk jobs of the window, as the backend calls that its views make. A write includes its preview. */
import { MAX_WINDOW_DELETE_NODES } from '../lib/window-connection.mjs';
import { checkCount, createFileName } from './setup.mjs';

const ACL_ID = '192.0.2.3';
const ACL = [
  { perms: 31, id: { scheme: 'world', id: 'anyone' } },
  { perms: 1, id: { scheme: 'ip', id: ACL_ID } },
];
const INCLUDED = { acl: true, ephemerals: false };
const FULL_SPEED = { nodesPerSecondMax: null };
const PAGE_ROWS = 1_000;
const WRITES = ['create', 'change'];

/** @typedef {import('./jobs.mjs').Job} Job */
/** @typedef {import('../lib/window-connection.mjs').WindowConnection} WindowConnection */

/** @param {WindowConnection} window @param {object} work */
export const runReadJob = async ({ call, waitForJob }, work, dryRun = false) =>
  waitForJob(await call('jobs.read', { work, dryRun, ...FULL_SPEED }));

/** @param {WindowConnection} window @param {object} work @param {object} [more] */
const runWriteJob = async ({ call, waitForJob, connectionId }, work, more) =>
  waitForJob(
    await call('jobs.write', { connectionId, work, accepts: ['largeValues'], previewId: null, ...FULL_SPEED, ...more }),
  );

/** @param {WindowConnection} window @param {string} path */
export const describeLiveSide = ({ connectionId }, path) => ({ kind: 'live', connectionId, path });

/** @param {WindowConnection} window @param {string} path @param {string} file @param {object} [more] */
export const exportInWindow = (window, path, file, more) =>
  runReadJob(window, {
    ...{ kind: 'export', connectionId: window.connectionId, path, ...INCLUDED },
    ...{ file, compression: 'none', overwriteFile: false, ...more },
  });

/**
 * Previews an import or a copy, loads the rows of its review, and applies them all.
 * @param {WindowConnection} window @param {object} from @param {string} path @param {object[] | null} only
 */
export async function reviewAndWrite(window, from, path, only = null) {
  const work = {
    ...{ kind: 'write', from, connectionId: window.connectionId, path, ...INCLUDED },
    ...{ policy: 'overwrite', removeExtra: false, reviewed: true, only },
  };
  const { jobId, counts } = await runReadJob(window, work, true);
  /** @type {{ path: string, token: string }[]} */
  const rows = [];
  for (let isComplete = false; !isComplete;) {
    const page = await window.call('jobs.items', { jobId, actions: WRITES, from: rows.length, count: PAGE_ROWS });
    for (const item of page.items) rows.push({ path: item.path, token: item.review.token ?? '' });
    isComplete = rows.length >= page.total;
  }
  const createsAfter = rows.length < counts.create ? rows.at(-1)?.path : null;
  return runWriteJob(window, work, { previewId: jobId, selection: { rows, createsAfter, atomic: false } });
}

/** @param {import('./tree.mjs').Tree} tree @returns {Job[]} */
const listReadJobs = ({ size, searches }) => [
  {
    name: 'export',
    async run({ window, source, state }) {
      state.file = createFileName();
      checkCount('exported znodes', (await exportInWindow(window, source, state.file)).counts.create, size);
    },
  },
  {
    name: 'snapshot',
    async run({ window: { call, connectionId, waitForJob }, source }) {
      const { id } = await call('snapshots.take', { connectionId, path: source });
      checkCount('exported znodes', (await waitForJob({ jobId: id })).counts.create, size);
    },
  },
  ...searches.map(
    ({ name, filter, hits }) =>
      /** @type {Job} */ ({
        name,
        async run({ window: { call, connectionId }, source }) {
          const scan = { connectionId, scanId: crypto.randomUUID(), ...FULL_SPEED };
          const { found } = await call('search.run', { ...scan, filter: `below ${source} ${filter}`, zoneMinutes: 0 });
          checkCount('hits', found, hits);
        },
      }),
  ),
  {
    name: 'du',
    async run({ window: { call, connectionId }, source }) {
      const scan = { connectionId, scanId: crypto.randomUUID(), ...FULL_SPEED };
      const { total } = await call('search.measure', { ...scan, path: source, sample: false });
      checkCount('measured znodes', total.nodes, size);
    },
  },
];

/** @param {import('./tree.mjs').Tree} tree @returns {Job[]} */
const listCopyJobs = ({ size }) => [
  {
    name: 'import',
    after: 'export',
    needs: 'absent',
    leaves: size,
    run: ({ window, target, state }) => reviewAndWrite(window, { kind: 'file', file: state.file, below: '' }, target),
  },
  {
    name: 'diff',
    needs: 'identical',
    async run({ window, source, target }) {
      const sides = { a: describeLiveSide(window, source), b: describeLiveSide(window, target) };
      const { counts } = await runReadJob(window, { kind: 'compare', ...sides, ...INCLUDED });
      checkCount('identical znodes', counts.same, size);
    },
  },
  {
    name: 'delete-where',
    needs: 'present',
    leaves: 1,
    async run({ window, target }) {
      const work = {
        ...{ kind: 'deleteMatches', connectionId: window.connectionId, path: target, ...INCLUDED },
        ...{ filter: 'name node-*', keepNewest: 0, includeInUse: false, zoneMinutes: 0, baseline: null },
      };
      const { jobId, startedAtMs, zxidBefore } = await runReadJob(window, work, true);
      await runWriteJob(window, { ...work, baseline: { atMs: startedAtMs, zxid: zxidBefore } }, { previewId: jobId });
    },
  },
  {
    name: 'copy',
    needs: 'absent',
    leaves: size,
    run: ({ window, source, target }) => reviewAndWrite(window, describeLiveSide(window, source), target),
  },
];

/** @type {Job} */
const ACL_JOB = {
  name: 'acl',
  needs: 'present',
  addsAclId: ACL_ID,
  async run({ window, target: path }) {
    const { call, connectionId } = window;
    const { groups, scanned } = await call('acl.scan', { connectionId, path, jobId: crypto.randomUUID() });
    const onlyIfAcl = groups.map((/** @type {{ acl: unknown }} */ group) => group.acl);
    const work = { kind: 'setAcl', connectionId, path, acl: ACL, mode: 'replace', ephemerals: true, onlyIfAcl };
    checkCount('changed ACLs', (await runWriteJob(window, work)).counts.change, scanned);
  },
};

/** @param {import('./tree.mjs').Tree} tree @returns {Job[]} */
const listDeleteDialogJobs = ({ size }) => [
  {
    name: 'delete',
    needs: 'present',
    leaves: 0,
    run: async ({ window, target }) => window.delete(target, await window.preview(target)),
  },
  { name: 'undo', after: 'delete', leaves: size, run: ({ window }) => window.undoLastOperation() },
];

/** @param {import('./tree.mjs').Tree} tree */
export const listWindowJobs = (tree) => [
  ...listReadJobs(tree),
  ...listCopyJobs(tree),
  ACL_JOB,
  ...(tree.size <= MAX_WINDOW_DELETE_NODES ? listDeleteDialogJobs(tree) : []),
];
