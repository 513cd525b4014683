/** The table of all operations of the client protocol (ZooDefs.OpCode). */

import type { Operation } from './operation.ts';
import { check } from './operations/check.ts';
import { create } from './operations/create.ts';
import { create2 } from './operations/create2.ts';
import { createContainer } from './operations/create-container.ts';
import { createTtl } from './operations/create-ttl.ts';
import { deleteNode } from './operations/delete.ts';
import { exists } from './operations/exists.ts';
import { getAcl } from './operations/get-acl.ts';
import { getChildren, getChildren2 } from './operations/get-children.ts';
import { getData } from './operations/get-data.ts';
import { multi, multiRead } from './operations/multi.ts';
import { getAllChildrenNumber, getEphemerals, whoAmI } from './operations/queries.ts';
import { reconfig } from './operations/reconfig.ts';
import { auth, closeSession, createSession, ping, sasl } from './operations/session.ts';
import { setAcl } from './operations/set-acl.ts';
import { setData } from './operations/set-data.ts';
import { sync } from './operations/sync.ts';
import { addWatch, checkWatches, removeWatches, setWatches, setWatches2 } from './operations/watches.ts';

/** Every operation that a client may send, plus the internal createSession. */
const TABLE = {
  create,
  delete: deleteNode,
  exists,
  getData,
  setData,
  getAcl,
  setAcl,
  getChildren,
  sync,
  ping,
  getChildren2,
  check,
  multi,
  create2,
  reconfig,
  checkWatches,
  removeWatches,
  createContainer,
  createTtl,
  multiRead,
  auth,
  setWatches,
  sasl,
  getEphemerals,
  getAllChildrenNumber,
  setWatches2,
  addWatch,
  whoAmI,
  closeSession,
  createSession,
};
type Table = typeof TABLE;
/** The opcodes that only servers use. */
const OWN = { error: -1, notification: 0, deleteContainer: 20 } as const;

/** The opcodes by name (ZooDefs.OpCode). */
export const Op = {
  ...(Object.fromEntries(Object.entries(TABLE).map(([name, { code }]) => [name, code])) as {
    readonly [Name in keyof Table]: Table[Name]['code'];
  }),
  ...OWN,
};

export const OPERATIONS: ReadonlyMap<number, Operation> = new Map(
  (Object.values(TABLE) as unknown as Operation[]).map((op) => [op.code, op]),
);

/** Returns the operation's name, or `op<code>` for an unknown opcode. */
export function operationName(code: number): string {
  return OPERATIONS.get(code)?.name ?? `op${code}`;
}

/** Returns the short name that `cons` shows for the opcode, or `NA` if there is none. */
export function operationLabel(code: number): string {
  return OPERATIONS.get(code)?.label ?? 'NA';
}
