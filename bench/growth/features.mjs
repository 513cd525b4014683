/** The measured features. Each checks its result, so that a refusal cannot look fast. */
import { checkCount, createFileName } from '../far/setup.mjs';
import { describeLiveSide, exportInWindow, reviewAndWrite, runReadJob } from '../far/window-jobs.mjs';
import { CONFIGS, LARGE_YAML, MANY_SETTINGS, QUEUES, TREE } from './inputs.mjs';

const FIELD_FILTER = 'field $.services.service-1.enabled = true';
const PAGE_ROWS = 1_000;

/**
 * @typedef {object} FeatureContext
 * @property {string} address
 * @property {string} source
 * @property {string} target
 * @property {number} size
 * @property {(args: string[], exitCode?: number) => Promise<string[]>} zooscope Returns the lines that a command prints.
 * @property {import('../lib/window-connection.mjs').WindowConnection} window
 */
/**
 * @typedef {object} Feature
 * @property {string} name
 * @property {import('./inputs.mjs').Input} input
 * @property {'read' | 'overwritten'} [target] Set if the target must exist, with the input's other stage.
 * @property {(context: FeatureContext) => Promise<void>} [command]
 * @property {(context: FeatureContext) => Promise<void>} [window]
 */

/** @param {readonly string[]} lines */
const parseResult = (lines) => JSON.parse(lines.at(-1) ?? '{}');

/** @param {string} name @param {Feature['input']} input @param {boolean} redact @returns {Feature} */
function describeExport(name, input, redact) {
  const check = (/** @type {number} */ count, /** @type {number} */ size) =>
    checkCount('exported znodes', count, input === TREE ? size : size + 1);
  return {
    name,
    input,
    async command({ zooscope, address, source, size }) {
      const args = ['export', address, source, '-o', createFileName(), '--json', '-q', ...(redact ? ['--redact'] : [])];
      check(parseResult(await zooscope(args)).progress.counts.create, size);
    },
    async window({ window, source, size }) {
      check((await exportInWindow(window, source, createFileName(), { redact, acl: !redact })).counts.create, size);
    },
  };
}

/** @param {FeatureContext} context @param {string[]} options */
const copyByCommand = async ({ zooscope, address, source, target }, ...options) =>
  parseResult(await zooscope(['copy', address, source, address, target, '--json', '-q', ...options]));

/** @param {FeatureContext} context @param {object[] | null} [only] */
const copyInWindow = ({ window, source, target }, only = null) =>
  reviewAndWrite(window, describeLiveSide(window, source), target, only);

/** Returns the differing settings of each znode, as Compare selects them. @param {FeatureContext} context */
async function compareInWindow({ window, source, target, size }) {
  const sides = { a: describeLiveSide(window, source), b: describeLiveSide(window, target) };
  const { jobId, counts } = await runReadJob(window, { kind: 'compare', ...sides, acl: true, ephemerals: false });

  /** @type {{ path: string, below: boolean, settings: string[] }[]} */
  const rows = [];
  while (rows.length < counts.change) {
    const { items } = await window.call('jobs.items', {
      jobId,
      actions: ['change'],
      from: rows.length,
      count: PAGE_ROWS,
    });
    for (const { path, settings } of items)
      rows.push({ path, below: false, settings: settings.map((/** @type {{ id: string }} */ { id }) => id) });
  }

  checkCount('differing settings', rows.flatMap(({ settings }) => settings).length, size);
  return rows;
}

/** @param {Feature['input']} input @returns {Feature[]} */
const describeSettingFeatures = (input) => [
  {
    name: `compare-${input.name}`,
    input,
    target: 'read',
    async command({ zooscope, address, source, target, size }) {
      const lines = await zooscope(['diff', address, source, address, target, '--patch', '--json', '-q'], 1);
      checkCount('differing settings', lines.flatMap((line) => JSON.parse(line).settings ?? []).length, size);
    },
    window: async (context) => void (await compareInWindow(context)),
  },
  {
    // This includes the comparison and the review.
    name: `promote-${input.name}`,
    input,
    target: 'overwritten',
    async window(context) {
      const rows = await compareInWindow(context);
      checkCount('changed znodes', (await copyInWindow(context, rows)).counts.change, rows.length);
    },
  },
];

/** @param {Feature['input']} input @returns {Feature} */
const describeFieldFilter = (input) => ({
  name: `field-${input.name}`,
  input,
  async command({ zooscope, address, source, size }) {
    checkCount('hits', (await zooscope(['find', address, source, FIELD_FILTER, '-q'])).length, size);
  },
  async window({ window: { call, connectionId }, source, size }) {
    const scan = { connectionId, scanId: crypto.randomUUID(), nodesPerSecondMax: null, zoneMinutes: 0 };
    checkCount('hits', (await call('search.run', { ...scan, filter: `below ${source} ${FIELD_FILTER}` })).found, size);
  },
});

/** @type {Feature[]} */
export const FEATURES = [
  describeExport('export', TREE, false),
  describeExport('redact', TREE, true),
  {
    name: 'access',
    input: TREE,
    async command({ zooscope, address, source, size }) {
      checkCount('znodes', parseResult(await zooscope(['acl', address, source, '--json'])).scanned, size);
    },
    async window({ window: { call, connectionId }, source: path, size }) {
      checkCount(
        'znodes',
        (await call('acl.report', { connectionId, path, jobId: crypto.randomUUID() })).scanned,
        size,
      );
    },
  },
  {
    // The plan checks that no ACL of the target is widened.
    name: 'overwrite',
    input: TREE,
    target: 'overwritten',
    async command(context) {
      const { progress } = await copyByCommand(context, '--policy', 'overwrite', '--yes');
      checkCount('changed znodes', progress.counts.change, context.size / 100);
    },
    window: async (context) =>
      checkCount('changed znodes', (await copyInWindow(context)).counts.change, context.size / 100),
  },
  {
    name: 'counters',
    input: QUEUES,
    command: async (context) =>
      checkCount('kept counters', (await copyByCommand(context)).counters.advanced, context.size),
    window: async (context) =>
      checkCount('kept counters', (await copyInWindow(context)).counters.advanced, context.size),
  },
  describeExport('export-configs', CONFIGS, false),
  describeExport('redact-configs', CONFIGS, true),
  describeExport('redact-yaml', LARGE_YAML, true),
  ...[CONFIGS, LARGE_YAML].map(describeFieldFilter),
  ...[CONFIGS, LARGE_YAML, MANY_SETTINGS].flatMap(describeSettingFeatures),
];
