/** The table of all operations of the client protocol. */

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
const OPERATIONS: readonly WireOperation[] = [
  CREATE_OPERATION,
  DELETE_OPERATION,
  EXISTS_OPERATION,
  GET_DATA_OPERATION,
  SET_DATA_OPERATION,
  GET_ACL_OPERATION,
  SET_ACL_OPERATION,
  GET_CHILDREN_OPERATION,
  SYNC_OPERATION,
  PING_OPERATION,
  GET_CHILDREN2_OPERATION,
  CHECK_OPERATION,
  MULTI_OPERATION,
  CREATE2_OPERATION,
  RECONFIG_OPERATION,
  CHECK_WATCHES_OPERATION,
  REMOVE_WATCHES_OPERATION,
  CREATE_CONTAINER_OPERATION,
  CREATE_TTL_OPERATION,
  MULTI_READ_OPERATION,
  AUTH_OPERATION,
  SET_WATCHES_OPERATION,
  SASL_OPERATION,
  GET_EPHEMERALS_OPERATION,
  GET_ALL_CHILDREN_NUMBER_OPERATION,
  SET_WATCHES2_OPERATION,
  ADD_WATCH_OPERATION,
  WHO_AM_I_OPERATION,
  CLOSE_SESSION_OPERATION,
  CREATE_SESSION_OPERATION,
];

export const OPERATIONS_BY_CODE: ReadonlyMap<number, WireOperation> = new Map(OPERATIONS.map((op) => [op.code, op]));

/** Returns the operation's name, or `op<code>` for an unknown opcode. */
export function getOperationName(code: number): string {
  return OPERATIONS_BY_CODE.get(code)?.name ?? `op${code}`;
}

/** Returns the short name that `cons` shows for the opcode, or `NA` if there is none. */
export function getOperationLabel(code: number): string {
  return OPERATIONS_BY_CODE.get(code)?.label ?? 'NA';
}
