/** The bulk jobs of the command line. Their times include the start of the process and of its session. */
import { checkCount, createFileName } from './setup.mjs';

const ACL_ID = '192.0.2.2';

/** @typedef {import('./jobs.mjs').Job} Job */

/** @param {readonly string[]} lines */
const parseLastLine = (lines) => JSON.parse(lines.at(-1) ?? '{}');

/** @param {import('./tree.mjs').Tree} tree @returns {Job[]} */
const listReadJobs = ({ size, searches }) => [
  {
    name: 'export',
    async run({ zooscope, route, source, state }) {
      state.file = createFileName();
      const lines = await zooscope('export', route.address, source, '-o', state.file, '--json', '-q');
      checkCount('exported znodes', parseLastLine(lines).progress.counts.create, size);
    },
  },
  ...searches.map(
    ({ name, filter, hits }) =>
      /** @type {Job} */ ({
        name,
        run: async ({ zooscope, route, source }) =>
          checkCount('hits', (await zooscope('find', route.address, source, filter, '-q')).length, hits),
      }),
  ),
  {
    name: 'du',
    async run({ zooscope, route, source }) {
      const [total = '{}'] = await zooscope('du', route.address, source, '--json', '-q');
      checkCount('measured znodes', JSON.parse(total).nodes, size);
    },
  },
  {
    name: 'tree',
    run: async ({ zooscope, route, source }) =>
      checkCount('lines', (await zooscope('tree', route.address, source)).length, size),
  },
];

/** @param {import('./tree.mjs').Tree} tree @returns {Job[]} */
const listCopyJobs = ({ size }) => [
  {
    name: 'import',
    after: 'export',
    needs: 'absent',
    leaves: size,
    run: ({ zooscope, route, target, state }) => zooscope('import', state.file, route.address, target, '-q'),
  },
  {
    name: 'diff',
    needs: 'identical',
    async run({ zooscope, route: { address }, source, target }) {
      const lines = await zooscope('diff', address, source, address, target, '--json', '-q');
      checkCount('identical znodes', parseLastLine(lines).progress.counts.same, size);
    },
  },
  { name: 'delete', needs: 'present', leaves: 0, run: (context) => runDelete(context, '--recursive') },
  {
    name: 'copy',
    needs: 'absent',
    leaves: size,
    run: ({ zooscope, route: { address }, source, target }) => zooscope('copy', address, source, address, target, '-q'),
  },
];

/** @param {import('./tree.mjs').Tree} tree @returns {Job[]} */
const listEditJobs = ({ size }) => [
  {
    name: 'acl',
    needs: 'present',
    addsAclId: ACL_ID,
    async run(context) {
      const lines = await runConsole(context, `setAcl -R ${context.target} world:anyone:cdrwa,ip:${ACL_ID}:r`);
      checkCount('changed ACLs', parseLastLine(lines).change, size);
    },
  },
  {
    name: 'deleteall',
    needs: 'present',
    leaves: 0,
    run: (context) => runConsole(context, `deleteall ${context.target}`),
  },
  {
    name: 'undo',
    after: 'deleteall',
    leaves: size,
    async prepare(context) {
      const [newest = '{}'] = await runConsole(context, `undo --list ${context.target}`);
      context.state.operationId = JSON.parse(newest).id;
    },
    run: (context) => runConsole(context, `undo ${context.state.operationId}`),
  },
  {
    name: 'delete-where',
    needs: 'present',
    leaves: 1,
    run: (context) => runDelete(context, '--where', 'name node-*', '--archive', createFileName()),
  },
];

/** @param {import('./jobs.mjs').JobContext} context @param {string[]} options */
const runDelete = ({ zooscope, route, target }, ...options) =>
  zooscope('delete', route.address, target, ...options, '--yes', '-q');

/** @param {import('./jobs.mjs').JobContext} context @param {string} command */
const runConsole = ({ zooscope, route }, command) => zooscope('sh', route.address, '--yes', '--json', '-c', command);

/** @param {import('./tree.mjs').Tree} tree */
export const listCliJobs = (tree) => [...listReadJobs(tree), ...listCopyJobs(tree), ...listEditJobs(tree)];
