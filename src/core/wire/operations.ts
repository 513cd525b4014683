/** The table of all operations of the client protocol (ZooDefs.OpCode). */

import type { WireOperation } from './operation.ts';
import { CHECK_OPERATION } from './operations/check.ts';
import { CREATE_OPERATION } from './operations/create.ts';
import { CREATE2_OPERATION } from './operations/create2.ts';
import { CREATE_CONTAINER_OPERATION } from './operations/create-container.ts';
import { CREATE_TTL_OPERATION } from './operations/create-ttl.ts';
import { DELETE_OPERATION } from './operations/delete.ts';
import { EXISTS_OPERATION } from './operations/exists.ts';
import { GET_ACL_OPERATION } from './operations/get-acl.ts';
import { GET_CHILDREN_OPERATION, GET_CHILDREN2_OPERATION } from './operations/get-children.ts';
import { GET_DATA_OPERATION } from './operations/get-data.ts';
import { MULTI_OPERATION, MULTI_READ_OPERATION } from './operations/multi.ts';
import {
  GET_ALL_CHILDREN_NUMBER_OPERATION,
  GET_EPHEMERALS_OPERATION,
  WHO_AM_I_OPERATION,
} from './operations/queries.ts';
import { RECONFIG_OPERATION } from './operations/reconfig.ts';
import {
  AUTH_OPERATION,
  CLOSE_SESSION_OPERATION,
  CREATE_SESSION_OPERATION,
  PING_OPERATION,
  SASL_OPERATION,
} from './operations/session.ts';
import { SET_ACL_OPERATION } from './operations/set-acl.ts';
import { SET_DATA_OPERATION } from './operations/set-data.ts';
import { SYNC_OPERATION } from './operations/sync.ts';
import {
  ADD_WATCH_OPERATION,
  CHECK_WATCHES_OPERATION,
  REMOVE_WATCHES_OPERATION,
  SET_WATCHES_OPERATION,
  SET_WATCHES2_OPERATION,
} from './operations/watches.ts';

/** Every operation that a client may send, plus the internal createSession. */
const TABLE = {
  create: CREATE_OPERATION,
  delete: DELETE_OPERATION,
  exists: EXISTS_OPERATION,
  getData: GET_DATA_OPERATION,
  setData: SET_DATA_OPERATION,
  getAcl: GET_ACL_OPERATION,
  setAcl: SET_ACL_OPERATION,
  getChildren: GET_CHILDREN_OPERATION,
  sync: SYNC_OPERATION,
  ping: PING_OPERATION,
  getChildren2: GET_CHILDREN2_OPERATION,
  check: CHECK_OPERATION,
  multi: MULTI_OPERATION,
  create2: CREATE2_OPERATION,
  reconfig: RECONFIG_OPERATION,
  checkWatches: CHECK_WATCHES_OPERATION,
  removeWatches: REMOVE_WATCHES_OPERATION,
  createContainer: CREATE_CONTAINER_OPERATION,
  createTtl: CREATE_TTL_OPERATION,
  multiRead: MULTI_READ_OPERATION,
  auth: AUTH_OPERATION,
  setWatches: SET_WATCHES_OPERATION,
  sasl: SASL_OPERATION,
  getEphemerals: GET_EPHEMERALS_OPERATION,
  getAllChildrenNumber: GET_ALL_CHILDREN_NUMBER_OPERATION,
  setWatches2: SET_WATCHES2_OPERATION,
  addWatch: ADD_WATCH_OPERATION,
  whoAmI: WHO_AM_I_OPERATION,
  closeSession: CLOSE_SESSION_OPERATION,
  createSession: CREATE_SESSION_OPERATION,
};
type Table = typeof TABLE;
/** The opcodes that only servers use. */
const SERVER_ONLY_CODES = { error: -1, notification: 0, deleteContainer: 20 } as const;

/** The opcodes by name (ZooDefs.OpCode). */
export const OpCode = {
  ...(Object.fromEntries(Object.entries(TABLE).map(([name, { code }]) => [name, code])) as {
    readonly [Name in keyof Table]: Table[Name]['code'];
  }),
  ...SERVER_ONLY_CODES,
};

export const OPERATIONS_BY_CODE: ReadonlyMap<number, WireOperation> = new Map(
  (Object.values(TABLE) as unknown as WireOperation[]).map((op) => [op.code, op]),
);

/** Returns the operation's name, or `op<code>` for an unknown opcode. */
export function getOperationName(code: number): string {
  return OPERATIONS_BY_CODE.get(code)?.name ?? `op${code}`;
}

/** Returns the short name that `cons` shows for the opcode, or `NA` if there is none. */
export function getOperationLabel(code: number): string {
  return OPERATIONS_BY_CODE.get(code)?.label ?? 'NA';
}
