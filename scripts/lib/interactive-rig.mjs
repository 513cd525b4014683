/** Starts the production rig for a person, who causes faults by typing commands. */
import { createInterface } from 'node:readline';
import { importSource } from './import-source.mjs';

/** @param {string | undefined} text */
function parseNumber(text) {
  if (text === undefined || !(Number(text) >= 0)) throw new Error('This command needs a number.');
  return Number(text);
}

/** @param {any} rig @param {string | undefined} name */
const findServer = (rig, name) => (name === 'leader' ? rig.ensemble.leader() : rig.ensemble.server(parseNumber(name)));

/** @param {any} rig */
async function describeHeaps(rig) {
  const lines = rig.ensemble.servers.map(async (/** @type {any} */ { id, running, log }) => {
    if (!running) return `Server ${id} is not running. Its last line: ${log().trim().split('\n').at(-1)}`;
    const { liveBytes, totalBytes } = await rig.measureHeap(id);
    return `Server ${id}: ${(liveBytes / 2 ** 20).toFixed(1)} of ${Math.round(totalBytes / 2 ** 20)} MiB live`;
  });
  return (await Promise.all(lines)).join('\n');
}

/** @type {any} The traffic since the start, or since the last `traffic` command. */
let recording;

/** @param {any} rig */
async function describeRecentTraffic(rig) {
  const finished = recording;
  finished[Symbol.dispose]();
  recording = rig.traffic.record();
  return (await importSource('test/support/traffic-meter.ts')).describeTraffic(finished);
}

/** @type {Record<string, (rig: any, argument: string | undefined) => unknown>} */
const COMMANDS = {
  'delay MS': (rig, ms) => rig.link.configure({ roundTripMs: parseNumber(ms) }),
  'bandwidth MBIT': (rig, mbit) => rig.link.configure({ bitsPerSecond: parseNumber(mbit) * 1e6 || Infinity }),
  outage: (rig) => rig.startOutage('silent'),
  refuse: (rig) => rig.startOutage('refused'),
  restore: (rig) => rig.endOutage(),
  'kill ID|leader': async (rig, name) => (await findServer(rig, name)).kill(),
  'start ID': async (rig, name) => (await findServer(rig, name)).start({ waitServing: false }),
  'pause ID|leader': async (rig, name) => (await findServer(rig, name)).pause(),
  resume: (rig) => rig.ensemble.servers.forEach((/** @type {any} */ server) => server.running && server.resume()),
  'stall ID': (rig, id) => rig.faults.stallSync(parseNumber(id)),
  'survivor ID': (rig, id) => rig.faults.loseQuorum(parseNumber(id)),
  'read-only ID': (rig, id) => rig.faults.enterReadOnlyMode(parseNumber(id)),
  heal: (rig) => rig.faults.heal(),
  'expire PATH': (rig, path) => rig.endSessionOf(path),
  'churn on|off': (rig, state) => rig.setSolrChurn(state !== 'off'),
  heap: describeHeaps,
  traffic: describeRecentTraffic,
};
const HELP = `Commands: ${Object.keys(COMMANDS).join(', ')}`;

/**
 * Starts the rig, prints how to reach it, and runs the commands that arrive on standard input.
 *
 * @param {(line: string) => void} log
 * @param {Partial<Record<'ssh' | 'proxy' | 'balancer' | 'midSize' | 'tight' | 'unlistable', boolean>>} [options]
 * @returns {Promise<any>} The `ProductionRig` of test/support/production-rig.ts.
 */
export async function startInteractiveRig(log, options) {
  log('Starting the production rig…');
  await (await importSource('test/support/apache-setup.ts')).setup();
  const { startProductionRig, RIG_USERS } = await importSource('test/support/production-rig.ts');
  const tight = options?.unlistable
    ? (await importSource('test/support/tight-rig.ts')).UNLISTABLE_LOCKS
    : options?.tight;
  const rig = await startProductionRig({ ...options, tight });
  recording = rig.traffic.record();
  if (rig.ssh !== undefined) log(`Start Zooscope with: ZOOSCOPE_SSH_CONFIG=${rig.ssh.configFile}`);
  log(`Across the link: ${rig.address} ${rig.userArguments.join(' ')}`);
  if (rig.balancerAddress !== undefined) log(`Through HAProxy: ${rig.balancerAddress}`);
  log(`Directly: ${rig.ensemble.connectString} --auth digest:${RIG_USERS.superuser}`);
  log(`Logs: ${rig.ensemble.server(1).configFile.replace(/server-1.zoo\.cfg$/, 'server-*/server.log')}`);
  log(HELP);
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const [name, argument] = line.trim().split(/\s+/);
    const run = Object.entries(COMMANDS).find(([usage]) => usage.split(' ')[0] === name)?.[1];
    if (run === undefined) return log(HELP);
    try {
      const result = await run(rig, argument);
      log(typeof result === 'string' ? result : `Done: ${line}`);
    } catch (error) {
      log(/** @type {Error} */ (error).message);
    }
  });
  return rig;
}
