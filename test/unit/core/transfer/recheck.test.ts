/**
 * Tests how a job determines the outcome of a write whose reply was lost, while other clients may be writing to the
 * same znode.
 */

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { decideWriteRetry } from '#core/transfer/write/recheck.ts';
import type { NodeWriteOperation } from '#core/transfer/write/perform-write.ts';

const READ_ONLY: readonly Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];
function createRecord(
  data: string,
  version: number,
  aversion: number,
  acl: readonly Acl[] = OPEN_ACL,
  czxid = 5n,
): NodeRecord {
  const stat = {
    czxid,
    mzxid: 9n,
    pzxid: 9n,
    ctime: 0n,
    mtime: 0n,
    version,
    cversion: 0,
    aversion,
    ephemeralOwner: 0n,
    dataLength: data.length,
    numChildren: 0,
  };
  return {
    path: 'a',
    kind: 'persistent',
    ttlMs: null,
    data: encodeUtf8(data),
    acl,
    aclMasked: false,
    stat,
    changed: false,
  };
}
const note = {
  action: 'change',
  differences: ['data'],
  reason: null,
  message: null,
  kind: 'persistent',
  dataLength: 0,
} as const;
const setData: NodeWriteOperation = { kind: 'change', data: { value: encodeUtf8('ours'), version: 3 }, acl: null };
const setDataAndAcl: NodeWriteOperation = { ...setData, acl: { value: READ_ONLY, aversion: 1 } };

/**
 * Runs `decideWriteRetry` for a planned write whose znode is now in the state `current`.
 *
 * @returns Whether the job assumes that its own write caused that state. Null if the job does not plan the write again.
 */
function isTreatedAsOwnWrite(action: NodeWriteOperation, isReplyLost: boolean, current: NodeRecord): boolean | null {
  let isOwn: boolean | null = null;
  decideWriteRetry(
    {
      act: action,
      note,
      former: createRecord('old', 3, 1),
      redecide: (_now, ours) => ((isOwn = ours), { decision: null, act: null }),
    },
    isReplyLost,
    current,
  );
  return isOwn;
}

describe('after a lost reply, the recheck decides correctly', () => {
  test.each([
    ['the write came through', setData, createRecord('ours', 4, 1), null],
    ['it did not', setData, createRecord('old', 3, 1), true],
    ['another client wrote instead', setData, createRecord('theirs', 4, 1), false],
    ['another client set the ACL', setData, createRecord('old', 3, 2, READ_ONLY), false],
    ['the data was written, the ACL did not', setDataAndAcl, createRecord('ours', 4, 1), true],
    ['the data was written, another client set the ACL', setDataAndAcl, createRecord('ours', 4, 2), false],
    ['another client wrote afterwards', setData, createRecord('theirs', 5, 1), false],
    ['another node is there', setData, createRecord('old', 3, 1, OPEN_ACL, 6n), false],
  ])('when %s', (_name, action, current, expected) => {
    expect(isTreatedAsOwnWrite(action, true, current)).toBe(expected);
  });
});

test("no difference counts as the job's own write if no reply was lost", () => {
  expect(isTreatedAsOwnWrite(setData, false, createRecord('old', 3, 1))).toBe(false);
});
