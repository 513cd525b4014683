/** Lists the changes that record-history.mjs makes. Each case has its own subtree, and each action is one entry. */
import { waitUntil } from './user.mjs';

/** @typedef {import('./user.mjs').User} User */
/** @typedef {(user: User, root: string) => unknown} Step */
/** @typedef {{ origin: 'window' | 'command', run: Step, prepare?: Step, isPartial?: true }} Action */

const QUEUE_LENGTH = 30;
const SLOW_RATE = 10;
const OVERWRITE = ['--policy', 'overwrite'];
const MIRROR = [...OVERWRITE, '--remove-extra', '--yes'];

/** @param {Step} run @returns {Action} */
const inWindow = (run) => ({ origin: 'window', run });
/** @param {(user: User, root: string) => object} toWork */
const job = (toWork) =>
  inWindow(async (user, root) => user.window.waitForJob(await user.window.startJob(toWork(user, root))));
/** @param {(root: string) => string} toText */
const inConsole = (toText) =>
  inWindow(({ window }, root) => window.call('console.run', { consoleId: 'c', text: toText(root), language: 'en' }));
/** @param {(user: User, root: string) => string[]} toArguments @returns {Action} */
const command = (toArguments) => ({ origin: 'command', run: (user, root) => user.run(...toArguments(user, root)) });

/** @param {User} user @param {string} root */
const fromA = ({ window }, root) => ({
  from: { kind: 'live', connectionId: window.connectionId, path: `${root}/a` },
  path: `${root}/b`,
  policy: 'overwrite',
});

/** @type {Step} */
const exportA = (user, root) => user.run('export', user.first, `${root}/a`, '-o', getExportFile(user, root));
/** @param {User} user @param {string} root */
const getExportFile = (user, root) => user.getFile(`${root.split('/').at(-1)}.jsonl`);

/** @param {User} user @param {string} root */
async function fillQueue({ other }, root) {
  for (let n = 0; n < QUEUE_LENGTH; n++) await other.create(`${root}/a/z/n${n}`, Buffer.from(`entry ${n}`));
}
/** @param {User} user @param {string} root */
const hasBegunDeleting = async ({ other }, root) =>
  (await other.getChildren(`${root}/a/z`)).children.length < QUEUE_LENGTH - 1;

/** @param {User} user @param {string} root */
async function startSlowDeletion(user, root) {
  const started = await user.window.startJob({ kind: 'delete', path: `${root}/a` }, SLOW_RATE);
  await waitUntil(() => hasBegunDeleting(user, root));
  return started;
}

const saveValue = inWindow(({ window }, root) =>
  window.call('node.write', { path: `${root}/a`, data: Buffer.from('new'), version: 0 }),
);
const moveBetweenEnsembles = job((user, root) => ({
  kind: 'move',
  ...fromA(user, root),
  connectionId: user.window.secondConnectionId,
}));
const undoInWindow = inWindow(async ({ window }) => {
  const { operations } = await window.call('history.list', {
    profileId: null,
    path: null,
    below: true,
    from: 0,
    count: 1,
  });
  const { operationId } = operations[0];
  await window.waitForJob(await window.call('history.undo', { operationId, indexes: null, conflicts: 'leave' }));
});

const deleteSubtree = command(({ first }, root) => ['delete', first, `${root}/a`, '--recursive', '--yes']);
const moveOverB = command(({ first }, root) => ['move', first, `${root}/a`, first, `${root}/b`, ...OVERWRITE]);
const undoByCommand = command(({ run }) => ['undo', JSON.parse(run('undo', '--json').split('\n')[0] ?? '').id]);

/** @type {Record<string, Action[]>} */
const WINDOW_CASES = {
  'window-set': [saveValue],
  'window-create': [
    inWindow(({ window }, root) => {
      const fields = { kind: 'persistent', data: Buffer.from('new'), acl: null, ttlMs: null, parents: true };
      return window.call('node.create', { path: `${root}/c/d`, ...fields });
    }),
  ],
  'window-acl': [
    inWindow(({ window }, root) => {
      const acl = [{ perms: 17, id: { scheme: 'world', id: 'anyone' } }];
      return window.call('acl.write', { path: `${root}/a/z`, acl, aversion: 0 });
    }),
  ],
  'window-rename': [inWindow(({ window }, root) => window.call('node.rename', { path: `${root}/a`, to: `${root}/c` }))],
  'window-delete': [
    inWindow(async ({ window }, root) => {
      const { token } = await window.call('node.deletePreview', { path: `${root}/a`, limit: 100, jobId: 'scan' });
      await window.call('node.delete', { path: `${root}/a`, token, jobId: 'delete' });
    }),
  ],
  'window-undone': [saveValue, undoInWindow],
  'job-delete': [job((_, root) => ({ kind: 'delete', path: `${root}/a` }))],
  'job-copy': [job((user, root) => ({ kind: 'write', ...fromA(user, root), removeExtra: false, only: null }))],
  'job-move': [job((user, root) => ({ kind: 'move', ...fromA(user, root) }))],
  'job-move-between': [moveBetweenEnsembles],
  'job-resumed': [
    {
      prepare: fillQueue,
      ...inWindow(async (user, root) => {
        const { window } = user;
        const { jobId } = await startSlowDeletion(user, root);
        await window.call('jobs.control', { jobId, action: 'cancel' });
        await window.waitForJob({ jobId });
        await window.call('jobs.control', { jobId, action: 'resume' });
        await waitUntil(async () => (await user.other.exists(`${root}/a`)).stat === null);
        await window.waitForJob({ jobId });
      }),
    },
  ],
  console: [inConsole((root) => `set ${root}/a/z new`), inConsole((root) => `deleteall ${root}/a`)],
};

/** @type {Record<string, Action[]>} */
const COMMAND_CASES = {
  sh: [
    command(({ first }, root) => ['sh', first, '--yes', '-c', `mv ${root}/a ${root}/c`]),
    command(({ first }, root) => ['sh', first, '--yes', '-c', `deleteall ${root}/b`]),
  ],
  set: [command(({ first }, root) => ['set', first, `${root}/a`, 'new'])],
  create: [command(({ first }, root) => ['create', first, `${root}/c`, 'new'])],
  'delete-one': [command(({ first }, root) => ['delete', first, `${root}/a/z`])],
  delete: [deleteSubtree],
  'delete-where': [command(({ first }, root) => ['delete', first, `${root}/a`, '--where', 'size = 4', '--yes'])],
  'delete-to-file': [
    command(({ first, getFile }, root) => {
      return ['delete', first, `${root}/a`, '--recursive', '--yes', '--archive', getFile('deleted.jsonl.gz')];
    }),
  ],
  import: [
    {
      prepare: exportA,
      ...command((user, root) => ['import', getExportFile(user, root), user.first, `${root}/b`, ...OVERWRITE]),
    },
  ],
  copy: [command(({ first }, root) => ['copy', first, `${root}/b`, first, `${root}/a`, ...MIRROR])],
  move: [moveOverB],
  'move-between': [command(({ first, second }, root) => ['move', first, `${root}/a`, second, `${root}/b`])],
  partial: [
    {
      ...command(({ first }, root) => ['delete', first, `${root}/a`, '--recursive', '--yes', '--ephemerals']),
      isPartial: true,
      prepare: ({ other }, root) =>
        other.create(`${root}/a/unreadable`, null, { acl: [{ perms: 2, id: { scheme: 'world', id: 'anyone' } }] }),
    },
  ],
  'delete-undone': [deleteSubtree, undoByCommand],
  'move-undone': [moveOverB, undoByCommand],
  killed: [
    {
      origin: 'command',
      prepare: fillQueue,
      run: (user, root) =>
        user.runAndKill(['delete', user.first, `${root}/a`, '--recursive', '--yes', '--rate', `${SLOW_RATE}`], () =>
          hasBegunDeleting(user, root),
        ),
    },
  ],
};

/** @type {Record<string, Action[]>} */
export const CASES = {
  ...WINDOW_CASES,
  ...COMMAND_CASES,
  // This ends the window, so it must be the last.
  'job-killed': [
    { prepare: fillQueue, ...inWindow((user, root) => startSlowDeletion(user, root).then(user.window.kill)) },
  ],
};
