/**
 * Makes a change of each kind with a built checkout, on two Apache servers, and stores its data folder with the servers'
 * files. test/sim/stored-history.test.ts undoes these changes.
 *
 * node scripts/record-history.mjs CHECKOUT test/vectors/stored/COMMIT/history.json.gz
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir, hostname, tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { cleanUpProcessesAndFiles, LOOPBACK_HOST, startApacheServer, tempWorkDirectory } from './golden/launch.mjs';
import { importSource } from './lib/import-source.mjs';
import { CASES } from './stored-history/cases.mjs';
import { startUser } from './stored-history/user.mjs';

/** Stands for the folder that holds the data folder and the user's own files. */
const STORED_FOLDER = '/data';
/** These are caches, or describe the running web host. */
const OMITTED_NAMES = /code-cache|^address$|^health-url$/;
const TREE = { '': '', '/a': 'top', '/a/p': 'parent', '/a/p/x': 'leaf', '/a/z': 'last', '/b': 'old', '/b/z': 'old z' };

const { readSubtree } = await importSource('test/support/read-subtree.ts');
const [checkout = '', outputFile = ''] = process.argv.slice(2).map((path) => resolve(path));
const folder = join(tempWorkDirectory, 'data');

/** @param {string} root @param {(bytes: Buffer, name: string) => Buffer} [convert] */
function readFiles(root, convert = (bytes) => bytes) {
  const files = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !OMITTED_NAMES.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    files.map((file) => [relative(root, file), convert(readFileSync(file), file).toString('base64')]),
  );
}

/** @param {Buffer} bytes @param {string} name */
function removeLocalNames(bytes, name) {
  const isCompressed = name.includes('.gz');
  const stored = isCompressed ? bytes : Buffer.from(bytes.toString().replaceAll(folder, STORED_FOLDER));

  const text = (isCompressed ? gunzipSync(stored, { finishFlush: 2 }) : stored).toString();
  const found = [`"${tmpdir()}/`, `"${homedir()}/`, checkout, `"${hostname()}`].find((each) => text.includes(each));
  if (found !== undefined) throw new Error(`${name} contains ${found}`);
  return stored;
}

async function record() {
  const config = { preAllocSize: '1' };
  const servers = await Promise.all(['first', 'second'].map((name) => startApacheServer({ name, config })));
  const addresses = servers.map(({ port }) => `${LOOPBACK_HOST}:${port}`);
  const { connect } = createRequire(import.meta.url)(join(checkout, 'out/main/client.js'));
  const clients = await Promise.all(addresses.map((address) => connect(address)));
  for (const client of clients) await client.create('/cases', null);

  const user = await startUser({ checkout, folder, addresses, other: clients[0] });
  const steps = [];
  for (const [name, actions] of Object.entries(CASES)) {
    const root = `/cases/${name}`;
    for (const [path, value] of Object.entries(TREE)) await clients[0].create(root + path, Buffer.from(value));
    await clients[1].create(root, null);

    for (const action of actions) {
      await action.prepare?.(user, root);
      const before = await Promise.all(clients.map((client) => readSubtree(client, root)));
      await action.run(user, root);
      steps.push({ root, origin: action.origin, before, isPartial: action.isPartial });
    }
  }

  for (const client of clients) await client.close();
  for (const server of servers) await server.kill();
  return {
    atMs: Date.now(),
    folder: STORED_FOLDER,
    files: readFiles(folder, removeLocalNames),
    servers: servers.map(({ dataDir }, at) => ({
      address: addresses[at],
      files: readFiles(join(dataDir, 'version-2')),
    })),
    steps,
  };
}

try {
  const recording = await record();
  mkdirSync(dirname(outputFile), { recursive: true });
  writeFileSync(outputFile, gzipSync(JSON.stringify(recording), { level: 9 }));
} finally {
  cleanUpProcessesAndFiles();
}
