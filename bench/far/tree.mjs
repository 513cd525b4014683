/** Describes the benchmark's tree, and creates, counts and deletes it over a bare socket. */
import { LOOPBACK_HOST } from '../../scripts/golden/launch.mjs';
import {
  encodeCreateRequest,
  encodeMultiRequest,
  encodePathAndIntFields,
  encodePathAndWatchFlag,
  encodeString,
  OpCode,
} from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';

const DATA_BYTES = 100;
const MULTI_OPERATIONS = 1_000;
const BURST_REQUESTS = 256;
/** At 100 ms, this allows 160,000 requests per second, which is more than a server handles. */
const MAX_IN_FLIGHT_REQUESTS = 16_384;

/** @typedef {readonly [type: number, body: Uint8Array]} RawRequest */
/** @typedef {ReturnType<typeof describeTree>} Tree */
/** @typedef {Pick<Tree, 'size' | 'paths' | 'getData'>} TreeContent */

/** Describes a tree of three levels below its root, with the same fan-out on each. @param {number} size */
export function describeTree(size) {
  let fanOut = 1;
  while (1 + fanOut + fanOut ** 2 + fanOut ** 3 < size) fanOut++;
  /** The paths relative to the root, parents first. */
  const paths = [''];
  for (let n = 1; n < size; n++) paths.push(`${paths[Math.floor((n - 1) / fanOut)]}/node-${n}`);
  const getData = (/** @type {number} */ n) => `{"host":"db-${String(n % 97).padStart(2, '0')}"}`.padEnd(DATA_BYTES);
  return {
    size,
    paths,
    getData,
    searches: [
      { name: 'search-name', filter: 'name *77', hits: paths.filter((path) => path.endsWith('77')).length },
      { name: 'search-data', filter: 'value db-77', hits: paths.filter((_, n) => getData(n).includes('db-77')).length },
    ],
  };
}

/** @template T @param {readonly T[]} items @param {number} size */
export const splitIntoChunks = (items, size) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, n) => items.slice(n * size, (n + 1) * size));

/** @param {readonly RawRequest[]} operations @returns {RawRequest[]} */
const packIntoMultis = (operations) =>
  splitIntoChunks(operations, MULTI_OPERATIONS).map((chunk) => [OpCode.multi, encodeMultiRequest(chunk)]);

/** @param {TreeContent} tree @param {string} root */
export const buildCreateRequests = (tree, root) =>
  packIntoMultis(tree.paths.map((path, n) => [OpCode.create, encodeCreateRequest(root + path, tree.getData(n))]));

/** @param {readonly string[]} paths Parents first. */
export const buildDeleteRequests = (paths) =>
  packIntoMultis([...paths].reverse().map((path) => [OpCode.delete, encodePathAndIntFields(path, -1)]));

/** Opens a session, pipelines the requests and closes it. @param {number} port @param {readonly RawRequest[]} requests */
export async function sendPipelined(port, requests) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  for (const burst of splitIntoChunks(requests, BURST_REQUESTS)) await session.sendBurst(burst, MAX_IN_FLIGHT_REQUESTS);
  await session.close();
}

/** @param {Buffer} reply The body of a reply to getChildren. */
function decodeNames(reply) {
  let at = 4;
  return Array.from({ length: reply.readInt32BE(0) }, () => {
    const start = at + 4;
    at = start + reply.readInt32BE(at);
    return reply.toString('utf8', start, at);
  });
}

/** Opens a direct session that checks and prepares the top-level subtrees of the jobs. @param {number} port */
export async function openTreeInspector(port) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  const listChildren = async (/** @type {string} */ path) =>
    decodeNames(await session.request(OpCode.getChildren, encodePathAndWatchFlag(path)));
  const countDescendants = async (/** @type {string} */ path) =>
    (await session.request(OpCode.getAllChildrenNumber, encodeString(path))).readInt32BE(0);
  /** Returns the number of znodes in a subtree, which is 0 if its root is missing. @param {string} root */
  const count = async (root) => {
    await session.request(OpCode.sync, encodeString('/'));
    return (await listChildren('/')).includes(root.slice(1)) ? 1 + (await countDescendants(root)) : 0;
  };
  return {
    count,
    /** @param {string} path @param {string} id */
    hasAclId: async (path, id) => (await session.request(OpCode.getACL, encodeString(path))).includes(id),
    /** Deletes the tree, or the part that a job has left. @param {TreeContent} tree @param {string} root */
    async remove(tree, root) {
      const size = await count(root);
      if (size === 0) return;
      const paths = size === tree.size ? tree.paths.map((path) => root + path) : [root];
      // The loop also visits the paths that it appends. The leaves on the third level need no listing.
      if (size < tree.size)
        for (const path of paths)
          if (path.split('/').length < 5) paths.push(...(await listChildren(path)).map((name) => `${path}/${name}`));
      await sendPipelined(port, buildDeleteRequests(paths));
    },
  };
}
