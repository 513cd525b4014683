/**
 * Saves test vectors of the standalone server's data files to test/vectors/disk/, after the recorded scenarios have
 * run. They are the transaction log, a snapshot in each of the three compression formats, and the tree as kazoo reads
 * it.
 */
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sendFourLetterCommand } from './launch.mjs';
import { startKazooDriver } from './genuine.mjs';
import { RawProtocolClient, encodeCreateRequest, OpCode } from './raw.mjs';

const LOG_PADDING_BYTES = 64;

const WALK_SCRIPT = `
def walk(path):
    data, stat = zk.get(path)
    acl, _ = zk.get_acls(path)
    nodes.append({"path": path, "data": data, "acl": acl, "stat": stat})
    for name in sorted(zk.get_children(path)):
        walk(path.rstrip("/") + "/" + name)
nodes = []
walk("/")
result = nodes
`;

/**
 * @param {Awaited<ReturnType<typeof import('./launch.mjs').startApacheServer>>} server
 * @param {import('./recorder.mjs').RecordingProxy} recorder
 * @param {string} target
 */
export async function captureDataDirTestVectors(server, recorder, target) {
  const data = join(server.dataDir, 'version-2');
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target, { recursive: true });
  const emptySnapshot = readFileSync(join(data, 'snapshot.0'));
  writeFileSync(join(target, 'empty-snapshot.0'), emptySnapshot);

  // Leave a session open so that the files contain sessions and ephemeral znodes.
  const openSession = new RawProtocolClient(recorder);
  await openSession.connect('session left open', { timeoutMs: 40_000 });
  await openSession.request('ephemeral left behind', OpCode.create, encodeCreateRequest('/left-open', 'still here', 1));
  const kazoo = await startKazooDriver({ port: server.port }, [['digest', 'super:admin']]);
  const walkResult = await kazoo.run('walk', WALK_SCRIPT);
  if (walkResult.error) throw new Error(`kazoo cannot walk the tree: ${walkResult.error.message}`);
  const zxid = /^Zxid: (0x[0-9a-f]+)$/m.exec(await sendFourLetterCommand(server.port, 'srvr'))?.[1];
  const digests = (await sendFourLetterCommand(server.port, 'hash')).trim();
  const dump = await sendFourLetterCommand(server.port, 'dump');
  await server.kill();
  kazoo.kill();

  const files = [];
  for (const name of readdirSync(data)
    .filter((file) => file.startsWith('log.'))
    .sort()) {
    const logBytes = readFileSync(join(data, name));
    const { end, entries } = findEndOfLog(logBytes);
    writeFileSync(join(target, name), logBytes.subarray(0, end + LOG_PADDING_BYTES));
    files.push({
      file: name,
      entries,
      bytes: end,
      note: `real length ${logBytes.length}; cut to ${LOG_PADDING_BYTES} of its zero bytes`,
    });
  }
  for (const [method, option] of [
    ['', ''],
    ['gz', 'gz'],
    ['snappy', 'snappy'],
  ]) {
    await server.start(option ? [`-Dzookeeper.snapshot.compression.method=${option}`] : []);
    await server.kill();
    const suffix = method ? `.${method}` : '';
    const name = `snapshot.${BigInt(zxid ?? 0).toString(16)}${suffix}`;
    writeFileSync(join(target, name), readFileSync(join(data, name)));
    files.push({ file: name, note: 'taken at a start right after the log was loaded' });
  }
  const tree = {
    about: [
      'What the log (replayed from empty-snapshot.0) and each snapshot hold.',
      'data is base64, null where the node has none; numbers of 64 bits are decimal strings; nodes are sorted depth first.',
      'The snapshots differ in the order of siblings: Apache writes them in the order of a hash set.',
    ],
    server: 'Apache ZooKeeper 3.8.0, extendedTypesEnabled=true, enforceQuota=true',
    lastZxid: zxid,
    files: [{ file: 'empty-snapshot.0', note: 'of a new server; its real name is snapshot.0' }, ...files],
    openSessions: parseOpenSessions(dump),
    ephemerals: parseEphemerals(dump),
    containers: walkResult.ok.map(pathOf).filter((/** @type {string} */ path) => /container$/.test(path)),
    ttls: walkResult.ok.map(pathOf).filter((/** @type {string} */ path) => /\/(ttl(-\d+)?|t)$/.test(path)),
    digests: digests.split('\n'),
    nodes: walkResult.ok.map((/** @type {{ data: { $bytes: string } | null }} */ node) => ({
      ...node,
      data: node.data?.$bytes ?? null,
    })),
  };
  writeFileSync(join(target, 'tree.json'), stringifyWithOneItemPerLine(tree, 'nodes'));
}

/** @param {{ path: string }} node */
const pathOf = (node) => node.path;

/** @param {string} dump */
function parseOpenSessions(dump) {
  const text = dump.slice(0, dump.indexOf('ephemeral nodes dump'));
  return [...new Set([...text.matchAll(/^\s*(0x[0-9a-f]+)/gm)].map((match) => match[1]))];
}

/** @param {string} dump */
function parseEphemerals(dump) {
  const start = dump.indexOf('ephemeral nodes dump');
  const text = dump.slice(start, dump.indexOf('Connections dump'));
  return [...text.matchAll(/^(0x[0-9a-f]+):\n((?:\t.*\n?)*)/gm)].map((match) => ({
    session: match[1],
    paths: (match[2] ?? '')
      .trim()
      .split(/\s*\n\s*/)
      .sort(),
  }));
}

/**
 * Returns the offset at which the last transaction ends, and the number of transactions.
 * @param {Buffer} log
 */
function findEndOfLog(log) {
  let end = 16;
  let entries = 0;
  for (;;) {
    const length = log.readInt32BE(end + 8);
    if (length === 0) return { end, entries };
    const next = end + 12 + length + 1;
    if (log[next - 1] !== 0x42) throw new Error(`no end mark after the transaction at ${end}`);
    end = next;
    entries += 1;
  }
}

/**
 * Formats JSON with one line per element of the named array, which keeps files short and diffs readable.
 * @param {Record<string, unknown>} value
 * @param {string} arrayName
 */
export function stringifyWithOneItemPerLine(value, arrayName) {
  const items = /** @type {readonly unknown[]} */ (value[arrayName]).map((item) => `    ${JSON.stringify(item)}`);
  const head = JSON.stringify({ ...value, [arrayName]: '@' }, null, 2);
  return `${head.replace(`"${arrayName}": "@"`, () => `"${arrayName}": [\n${items.join(',\n')}\n  ]`)}\n`;
}
