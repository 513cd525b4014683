/** The compared jobs. Each checks its result, so that a refusal cannot look fast. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { getZooKeeperClasspath } from '../../scripts/golden/launch.mjs';
import { checkCount, createFileName } from '../far/setup.mjs';
import { buildCreateRequests, describeTree, sendPipelined } from '../far/tree.mjs';
import { describeLiveSide, runReadJob } from '../far/window-jobs.mjs';
import { HUGE_YAML, LARGE_YAML, SMALL_YAML } from '../growth/inputs.mjs';
import { describeShapes } from './shapes.mjs';

/** @typedef {import('./setup.mjs').Bench} Bench */
/** @typedef {import('./setup.mjs').App} App */
/** @typedef {import('../far/tree.mjs').TreeContent} TreeContent */
/**
 * @typedef {object} Job
 * @property {string} name
 * @property {(bench: Bench) => Promise<unknown>} prepare Runs before each program, and is not measured.
 * @property {(bench: Bench, app: App) => Promise<unknown>} zooscope
 * @property {(bench: Bench, app: App, program: string) => Promise<unknown>} [yq]
 * @property {(bench: Bench) => Promise<unknown>} [zkCli]
 * @property {(bench: Bench) => Promise<unknown>} [check] Runs after each program, and is not measured.
 */

const FIELD_FILTER = 'field $.services.service-1.enabled = true';
const ACL_ID = '192.0.2.2';
const ACL = `world:anyone:cdrwa,ip:${ACL_ID}:r`;

/** @param {Bench} bench @param {string} root @param {() => import('../far/tree.mjs').RawRequest[]} build */
async function createIfMissing({ inspector, port }, root, build) {
  if ((await inspector.count(root)) === 0) await sendPipelined(port, build());
}

/** @param {readonly string[]} lines */
const countCreated = (lines) => JSON.parse(lines.at(-1) ?? '{}').progress.counts.create;

/** Returns the files with the values of a subtree. @param {Bench} bench @param {App} app @param {string} root */
async function exportAsFiles({ address }, app, root) {
  const folder = createFileName();
  await app.runCommand(['export', address, root, '--format', 'dir', '-o', folder, '-q']);
  const files = readdirSync(folder).map((name) => join(folder, name));
  return files.filter((file) => /app-\d+[^/]*$/.test(file) && statSync(file).isFile());
}

/** @param {App} app @param {string} filter @param {number} hits */
const searchInWindow = (app, filter, hits) =>
  app.useWindow(async ({ call, connectionId }) => {
    const scan = { connectionId, scanId: crypto.randomUUID(), nodesPerSecondMax: null, zoneMinutes: 0 };
    checkCount('hits', (await call('search.run', { ...scan, filter })).found, hits);
  });

/** @param {string} suffix @param {import('../growth/inputs.mjs').Input} input @param {number} size @returns {Job[]} */
function describeSettingJobs(suffix, input, size) {
  const root = `/stage-${suffix}`;
  const other = `/prod-${suffix}`;
  /** @param {Bench} bench */
  const prepare = async (bench) => {
    await createIfMissing(bench, root, () => input.build(root, size, 'stage'));
    await createIfMissing(bench, other, () => input.build(other, size, 'prod'));
  };

  /** @type {Omit<Job, 'prepare'>[]} */
  const jobs = [
    {
      name: 'find',
      zooscope: async ({ address }, app) =>
        checkCount('hits', (await app.runCommand(['find', address, root, FIELD_FILTER, '-q'])).length, size),
      async yq(bench, app, program) {
        const query = 'select(.services.service-1.enabled == true) | filename';
        const lines = await bench.runProgram([
          program,
          '-N',
          '-p=yaml',
          query,
          ...(await exportAsFiles(bench, app, root)),
        ]);
        checkCount('hits', lines.length, size);
      },
    },
    {
      name: 'redact',
      async zooscope({ address }, app) {
        const args = ['export', address, root, '--redact', '-o', createFileName(), '--json', '-q'];
        checkCount('exported znodes', countCreated(await app.runCommand(args)), size + 1);
      },
      async yq(bench, app, program) {
        const change = '.services.service-0.password = "hidden"';
        const lines = await bench.runProgram([program, '-p=yaml', change, ...(await exportAsFiles(bench, app, root))]);
        checkCount('replaced values', lines.filter((line) => line.endsWith('password: hidden')).length, size);
      },
    },
    {
      name: 'diff',
      async zooscope({ address }, app) {
        const lines = await app.runCommand(['diff', address, root, address, other, '--patch', '--json', '-q'], 1);
        checkCount('differing settings', lines.flatMap((line) => JSON.parse(line).settings ?? []).length, size);
      },
    },
    {
      name: 'window-search',
      zooscope: (_bench, app) => searchInWindow(app, `below ${root} ${FIELD_FILTER}`, size),
    },
    {
      name: 'window-compare',
      zooscope: (_bench, app) =>
        app.useWindow(async (window) => {
          const sides = { a: describeLiveSide(window, root), b: describeLiveSide(window, other) };
          const { counts } = await runReadJob(window, { kind: 'compare', ...sides, acl: true, ephemerals: false });
          checkCount('differing znodes', counts.change, size);
        }),
    },
  ];
  return jobs.map((job) => ({ ...job, name: `${job.name}-${suffix}`, prepare }));
}

/** @param {Bench} bench @param {string[]} args */
function runZkCli({ runProgram, address }, ...args) {
  const java = ['java', '-Xmx256m', '-cp', getZooKeeperClasspath(), 'org.apache.zookeeper.ZooKeeperMain'];
  return runProgram([...java, '-server', address, ...args]);
}

/** @param {Bench} bench @param {TreeContent} tree @param {string} root */
async function recreateTree({ inspector, port }, tree, root) {
  await inspector.remove(tree, root);
  await sendPipelined(port, buildCreateRequests(tree, root));
}

/** @param {string} suffix @param {TreeContent} tree @returns {Job[]} */
function describeRecursiveChanges(suffix, tree) {
  const root = `/tree${suffix}`;
  /** @param {Bench} bench */
  const prepare = (bench) => recreateTree(bench, tree, root);

  return [
    {
      name: `delete${suffix}`,
      prepare,
      zooscope: ({ address }, app) => app.runCommand(['delete', address, root, '--recursive', '--yes', '-q']),
      zkCli: (bench) => runZkCli(bench, 'deleteall', root),
      check: async ({ inspector }) => checkCount('remaining znodes', await inspector.count(root), 0),
    },
    {
      name: `set-acl${suffix}`,
      prepare,
      zooscope: ({ address }, app) => app.runCommand(['sh', address, '--yes', '-c', `setAcl -R ${root} ${ACL}`]),
      zkCli: (bench) => runZkCli(bench, 'setAcl', '-R', root, ACL),
      async check({ inspector }) {
        if (!(await inspector.hasAclId(root + tree.paths.at(-1), ACL_ID))) throw new Error('An ACL was not changed.');
      },
    },
  ];
}

/** @param {number} size @returns {Job[]} */
function describeBulkChanges(size) {
  const tree = describeTree(size);
  return [
    ...describeRecursiveChanges('', tree),
    ...Object.entries(describeShapes(size)).flatMap(([name, shape]) => describeRecursiveChanges(`-${name}`, shape)),
    {
      name: 'copy',
      async prepare(bench) {
        await bench.inspector.remove(tree, '/copy');
        await recreateTree(bench, tree, '/tree');
      },
      zooscope: ({ address }, app) => app.runCommand(['copy', address, '/tree', address, '/copy', '-q']),
      check: async ({ inspector }) => checkCount('copies', await inspector.count('/copy'), size),
    },
  ];
}

/** @param {number} size @returns {Job[]} */
function describeSmallValueJobs(size) {
  /** @param {Bench} bench */
  const prepare = (bench) => createIfMissing(bench, '/many', () => buildCreateRequests(describeTree(size), '/many'));
  /** @param {string} name @param {string[]} options @returns {Job} */
  const describeExport = (name, ...options) => ({
    name,
    prepare,
    async zooscope({ address }, app) {
      const args = ['export', address, '/many', ...options, '-o', createFileName(), '--json', '-q'];
      checkCount('exported znodes', countCreated(await app.runCommand(args)), size);
    },
  });

  return [
    describeExport('export-small'),
    describeExport('redact-small', '--redact'),
    {
      name: 'find-small',
      prepare,
      async zooscope({ address }, app) {
        const lines = await app.runCommand(['find', address, '/many', 'field $.host = db-77', '-q']);
        checkCount('hits', lines.length, Math.ceil((size - 77) / 97));
      },
    },
  ];
}

/** The window looks for the secrets in the whole value of each hit. @param {number} size @returns {Job[]} */
function describeHugeValueSearches(size) {
  /** @param {Bench} bench */
  const prepare = (bench) => createIfMissing(bench, '/huge', () => HUGE_YAML.build('/huge', size, 'stage'));

  return [
    { name: 'window-hits', prepare, zooscope: (_bench, app) => searchInWindow(app, 'below /huge value team-3', size) },
    { name: 'window-no-hits', prepare, zooscope: (_bench, app) => searchInWindow(app, 'below /huge value team-9', 0) },
  ];
}

/** @param {number} scale Multiplies the number of znodes in every job. */
export function listJobs(scale) {
  const toSize = (/** @type {number} */ usual) => Math.ceil(usual * scale);
  return [
    ...describeSettingJobs('20k', LARGE_YAML, toSize(500)),
    ...describeSettingJobs('2k', SMALL_YAML, toSize(2_000)),
    ...describeBulkChanges(toSize(20_000)),
    ...describeSmallValueJobs(toSize(200_000)),
    ...describeHugeValueSearches(toSize(200)),
  ];
}
