/** The limits of the server and the link: pipelined requests for known paths, whose replies are not decoded. */
import {
  encodeMultiRequest,
  encodePathAndWatchFlag,
  encodeSetAclRequest,
  encodeString,
  OPEN_ACL,
  OpCode,
} from '../../scripts/golden/raw.mjs';
import { buildCreateRequests, buildDeleteRequests, sendPipelined, splitIntoChunks } from './tree.mjs';

const ACL_ID = '192.0.2.1';
const JOB_ACL_ID = '192.0.2.4';
/** A server is fastest if reads and writes rarely alternate. */
const SAME_KIND_REQUESTS = 1_000;
/** As in the job's batches. */
const MULTI_READ_OPERATIONS = 64;

/** @typedef {import('./tree.mjs').RawRequest} RawRequest */

/** @param {string} path @returns {RawRequest} */
const buildGetAcl = (path) => [OpCode.getACL, encodeString(path)];
/** @param {string} path @returns {RawRequest} */
const buildExists = (path) => [OpCode.exists, encodePathAndWatchFlag(path)];
/** @param {string[]} paths @returns {RawRequest} */
const buildMultiRead = (paths) => [
  OpCode.multiRead,
  encodeMultiRequest(paths.map((path) => [OpCode.getData, encodePathAndWatchFlag(path)])),
];
/** @param {string} path @param {string} id @returns {RawRequest} */
const buildSetAcl = (path, id) => [OpCode.setACL, encodeSetAclRequest(path, [...OPEN_ACL, [1, 'ip', id]])];

/**
 * A preview reads each ACL. The job confirms it with the stats of batched reads, checks the znode's czxid, and writes.
 *
 * @param {string[]} paths
 */
const buildAclJobRequests = (paths) => [
  ...paths.map(buildGetAcl),
  ...splitIntoChunks(paths, SAME_KIND_REQUESTS).flatMap((chunk) => [
    ...splitIntoChunks(chunk, MULTI_READ_OPERATIONS).map(buildMultiRead),
    ...chunk.map(buildExists),
    ...chunk.map((path) => buildSetAcl(path, JOB_ACL_ID)),
  ]),
];

/** @param {import('./tree.mjs').Tree} tree @returns {import('./jobs.mjs').Job[]} */
export const listBareJobs = (tree) => [
  {
    // ZooKeeper cannot batch getACL, so this is the limit of every job that reads ACLs.
    name: 'get-acl',
    run: ({ route, source }) =>
      sendPipelined(
        route.port,
        tree.paths.map((path) => buildGetAcl(source + path)),
      ),
  },
  {
    name: 'create',
    needs: 'absent',
    leaves: tree.size,
    run: ({ route, target }) => sendPipelined(route.port, buildCreateRequests(tree, target)),
  },
  {
    // A multi cannot contain setACL, so each znode costs the ensemble a transaction.
    name: 'set-acl',
    needs: 'present',
    addsAclId: ACL_ID,
    run: ({ route, target }) =>
      sendPipelined(
        route.port,
        tree.paths.map((path) => buildSetAcl(target + path, ACL_ID)),
      ),
  },
  {
    name: 'acl',
    needs: 'present',
    addsAclId: JOB_ACL_ID,
    run: ({ route, target }) => sendPipelined(route.port, buildAclJobRequests(tree.paths.map((path) => target + path))),
  },
  {
    name: 'delete',
    needs: 'present',
    leaves: 0,
    run: ({ route, target }) => sendPipelined(route.port, buildDeleteRequests(tree.paths.map((path) => target + path))),
  },
];
