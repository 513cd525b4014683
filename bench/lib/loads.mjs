/** The kinds of request that the load generator can send repeatedly. */
import {
  createBody,
  multiBody,
  op,
  openAcl,
  pathInt,
  pathWatch,
  setAclBody,
  setDataBody,
  string,
} from '../../scripts/golden/raw.mjs';

export const PARENT = '/bench';
/** The path of a znode that has `WIDE_NODE_CHILD_COUNT` children. */
export const WIDE = '/wide';
export const WIDE_NAMES = 100;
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
export const LOADS = {
  get: { request: (path) => [op.getData, pathWatch(path)] },
  exists: { request: (path) => [op.exists, pathWatch(path)] },
  missing: { request: (path) => [op.exists, pathWatch(`${path}/none`)], answer: NO_NODE },
  children: { request: () => [op.getChildren2, pathWatch(WIDE)] },
  getAcl: { request: (path) => [op.getACL, string(path)] },
  sync: { request: (path) => [op.sync, string(path)] },
  set: { request: (path, data) => [op.setData, setDataBody(path, data)] },
  setAcl: { request: (path) => [op.setACL, setAclBody(path, openAcl)] },
  multi: {
    request: (path, data) => [
      op.multi,
      multiBody([
        [op.check, pathInt(PARENT, 0)],
        [op.setData, setDataBody(path, data)],
        [op.setData, setDataBody(WIDE, data)],
      ]),
    ],
  },
  refused: { request: (path, data) => [op.create, createBody(path, data)], answer: NODE_EXISTS },
  delete: { request: (path) => [op.delete, pathInt(path, -1)], ownNodes: true },
  create: { request: (path, data) => [op.create, createBody(path, data)], ownNodes: true },
};
