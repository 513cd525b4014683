/** The kinds of request that the load generator can send repeatedly. */
import {
  encodeCreateRequest,
  encodeMultiRequest,
  OpCode,
  OPEN_ACL,
  encodePathAndIntFields,
  encodePathAndWatchFlag,
  encodeSetAclRequest,
  encodeSetDataRequest,
  encodeString,
} from '../../scripts/golden/raw.mjs';

export const LOAD_TEST_PARENT_PATH = '/bench';
/** The path of a znode that has `MANY_CHILDREN_ZNODE_CHILD_COUNT` children. */
export const MANY_CHILDREN_ZNODE_PATH = '/wide';
export const MANY_CHILDREN_ZNODE_CHILD_COUNT = 100;
const NO_NODE = -101;
const NODE_EXISTS = -110;

/**
 * @typedef {object} LoadKind
 * @property {(path: string, data: Buffer) => [type: number, body: Buffer]} request
 * @property {boolean} [ownNodes] Whether each request uses its own znode. Otherwise the requests cycle through the
 *   prepared znodes.
 * @property {number} [answer] The expected error code. The default is 0.
 */

/** @type {Readonly<Record<string, LoadKind>>} */
export const LOAD_TEST_REQUEST_KINDS = {
  get: { request: (path) => [OpCode.getData, encodePathAndWatchFlag(path)] },
  exists: { request: (path) => [OpCode.exists, encodePathAndWatchFlag(path)] },
  missing: { request: (path) => [OpCode.exists, encodePathAndWatchFlag(`${path}/none`)], answer: NO_NODE },
  children: { request: () => [OpCode.getChildren2, encodePathAndWatchFlag(MANY_CHILDREN_ZNODE_PATH)] },
  getAcl: { request: (path) => [OpCode.getACL, encodeString(path)] },
  sync: { request: (path) => [OpCode.sync, encodeString(path)] },
  set: { request: (path, data) => [OpCode.setData, encodeSetDataRequest(path, data)] },
  setAcl: { request: (path) => [OpCode.setACL, encodeSetAclRequest(path, OPEN_ACL)] },
  multi: {
    request: (path, data) => [
      OpCode.multi,
      encodeMultiRequest([
        [OpCode.check, encodePathAndIntFields(LOAD_TEST_PARENT_PATH, 0)],
        [OpCode.setData, encodeSetDataRequest(path, data)],
        [OpCode.setData, encodeSetDataRequest(MANY_CHILDREN_ZNODE_PATH, data)],
      ]),
    ],
  },
  refused: { request: (path, data) => [OpCode.create, encodeCreateRequest(path, data)], answer: NODE_EXISTS },
  delete: { request: (path) => [OpCode.delete, encodePathAndIntFields(path, -1)], ownNodes: true },
  create: { request: (path, data) => [OpCode.create, encodeCreateRequest(path, data)], ownNodes: true },
};
