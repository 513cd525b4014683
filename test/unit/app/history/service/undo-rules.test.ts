/** Tests each boundary between reverting the user's own change and destroying that of another client. */

import { expect, test } from 'vitest';
import { createRecreationFinder } from '#app/history/service/restored-znodes.ts';
import type { JournalEntry } from '#app/history/service/journal-entry.ts';
import { createPlaceholderBeforeImage, UNKNOWN_STAT } from '#app/history/service/read-before-image.ts';
import {
  createUndoFailedOutcome,
  decideUndo,
  didUndoRestoreZnode,
  isUncounted,
  keepsCreatedZnodes,
  type CurrentZnodeAtUndoPath,
  type UndoDecisionInput,
  type UndoOutcome,
} from '#app/history/service/undo-rules.ts';
import { OPEN_ACL, parseAcl, READ_ACL } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { hashAcl, hashNodeData } from '#core/transfer/hashes.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';

type Stat = JournalEntry['stat'];
type Fields = Partial<Omit<JournalEntry, 'stat'> & Stat>;
type Current = (Fields & Partial<Pick<CurrentZnodeAtUndoPath, 'identity' | 'recreations'>>) | null;
type Case = [title: string, entry: Fields, current: Current, withLeave: string, withOverwrite: string];

const ACCEPTS_ALL = { accepts: () => true, raise: () => true };
const ACCEPTS_NONE = { accepts: () => false, raise: () => false };
const OLD = Buffer.from('old');
const OWN = Buffer.from('own');
const FOREIGN = Buffer.from('foreign');
const NO_ADMIN_ACL = [parseAcl('world:anyone:cdrw')!];
const QUOTA_USAGE = '/zookeeper/quota/a/zookeeper_stats';
const FROM_ARCHIVE = { czxid: 0n, createdIn: { firstZxid: 1n, lastZxid: 9n, firstTime: 0n } };
const UNREADABLE = {
  data: null,
  acl: null,
  aclMasked: true,
  after: createPlaceholderBeforeImage('/a', 'delete', {} as Stat).after ?? null,
};
const DEFAULTS = {
  path: '/a',
  action: 'delete',
  data: OLD,
  acl: OPEN_ACL,
  aclMasked: false,
  kind: 'persistent',
  ttlMs: null,
  after: null,
} as const;

/** A znode that another undo has recreated with this value and ACL. */
function restoredWith(data: Buffer, acl = OPEN_ACL, undoes = 'other'): NonNullable<Current> {
  const zxids = { original: 1n, firstZxid: 5n, lastZxid: 5n };
  const recreation = { ...zxids, path: '/a', undoes, dataHash: hashNodeData(tools, data), acl };
  return { identity: 'restored', data, acl, recreations: [recreation] };
}

const RESTORED_TWICE: Current = {
  ...restoredWith(OWN),
  recreations: [OLD, OWN].flatMap((data) => restoredWith(data).recreations ?? []),
};

function createImage(given: Fields): JournalEntry {
  const { czxid = 1n, mzxid = 2n, version = 0, aversion = 0, numChildren = 0, ...fields } = given;
  const image = { ...DEFAULTS, ...fields };
  return {
    ...image,
    stat: { czxid, mzxid, version, aversion, numChildren, dataLength: image.data?.length ?? 0 } as Stat,
  };
}

/** Returns the decisions for both ways of handling conflicts. */
function decide(entry: Fields, current: Current, contentPending = false): string[] {
  return (['leave', 'overwrite'] as const).map((conflicts) => {
    const rules: UndoDecisionInput = {
      tools,
      identities: [],
      conflicts,
      contentPending,
      operationId: 'own',
      hazards: ACCEPTS_NONE,
    };
    const znode = current && {
      image: createImage(current),
      identity: current.identity ?? 'same',
      recreations: current.recreations ?? [],
    };
    const decision = decideUndo(rules, createImage(entry), znode);
    if (typeof decision === 'string') return decision;
    return [decision.reason ?? decision.action, ...(decision.differences ?? [])].join(' ');
  });
}

test.each<Case>([
  ['is unchanged', {}, {}, 'write', 'write'],
  ['is unchanged but unreadable', {}, UNREADABLE, 'write', 'write'],
  ['is gone', {}, null, 'same', 'same'],
  ['may have been created by another client', UNREADABLE, {}, 'unconfirmed', 'unconfirmed'],
  ['has no recorded czxid', { czxid: 0n }, {}, 'unconfirmed', 'write'],
  ['was recreated with the same data', {}, { identity: 'other' }, 'changed', 'write'],
  ['is known from an archive', FROM_ARCHIVE, {}, 'write', 'write'],
  ['is known from an archive and has other data', FROM_ARCHIVE, { data: FOREIGN }, 'changed', 'write'],
  ['is an unchanged ancestor', { isAncestor: true, acl: null }, {}, 'write', 'write'],
  ['is an ancestor whose ACL was set', { isAncestor: true, acl: null }, { aversion: 1 }, 'changed', 'changed'],
  ['has children', {}, { numChildren: 1 }, 'hasChildren', 'hasChildren'],
  ['has other data', {}, { version: 1, data: FOREIGN }, 'changed', 'write'],
  ['has its first data and ACL again', {}, { version: 2, aversion: 2 }, 'write', 'write'],
  ['has another ACL', {}, { aversion: 1, acl: READ_ACL }, 'changed', 'write'],
  ['has no recorded ACL', { acl: null }, { aversion: 1 }, 'write', 'write'],
  ['has unreadable new data', { after: hashNodeData(tools, null) }, { ...UNREADABLE, version: 1 }, 'NoAuth', 'NoAuth'],
  ['was recreated as unreadable', {}, { ...UNREADABLE, identity: 'other' }, 'changed', 'NoAuth'],
  ['was recreated as ephemeral', {}, { identity: 'other', kind: 'ephemeral' }, 'changed', 'kindDiffers'],
  ['is ephemeral', { kind: 'ephemeral' }, { kind: 'ephemeral' }, 'write', 'write'],
  ['has an unreadable new ACL', {}, { ...UNREADABLE, aversion: 1 }, 'NoAuth', 'write'],
  ['was restored with other data', {}, { identity: 'restored', data: FOREIGN }, 'changed', 'write'],
  ['was restored with another ACL', {}, { identity: 'restored', acl: READ_ACL }, 'changed', 'write'],
  ['holds the usage of a quota', { path: QUOTA_USAGE }, { identity: 'restored', data: FOREIGN }, 'write', 'write'],
  ['holds other quota data', { path: `${QUOTA_USAGE}2` }, { identity: 'restored', data: FOREIGN }, 'changed', 'write'],
])('undoing the creation of a znode that %s', (_title, entry, current, ...expected) => {
  expect(decide({ action: 'create', after: hashNodeData(tools, OLD), ...entry }, current)).toEqual(expected);
});

test.each<Case>([
  ['is still absent', {}, null, 'write', 'write'],
  ['was ephemeral', { kind: 'ephemeral' }, null, 'ephemeral', 'ephemeral'],
  ['had a masked ACL', { aclMasked: true }, null, 'aclMasked', 'aclMasked'],
  ['was restored and then changed', {}, { ...restoredWith(OLD), data: FOREIGN }, 'same', 'same'],
  ['was restored with its value', {}, restoredWith(OLD), 'same', 'same'],
  ['was restored with another value', {}, restoredWith(OWN), 'exists data', 'replace'],
  [
    'was restored with another value and its version',
    {},
    { ...restoredWith(OWN), version: 3 },
    'exists data',
    'replace',
  ],
  ['was restored with another ACL', {}, restoredWith(OLD, READ_ACL), 'exists acl', 'replace'],
  ['was restored with another ACL by the same undo', {}, restoredWith(OLD, READ_ACL, 'own'), 'exists acl', 'replace'],
  [
    'had a masked ACL that the same undo substituted',
    { aclMasked: true },
    restoredWith(OLD, READ_ACL, 'own'),
    'same',
    'same',
  ],
  [
    'had a masked ACL that another undo substituted',
    { aclMasked: true },
    restoredWith(OLD, READ_ACL),
    'aclMasked',
    'aclMasked',
  ],
  ['was restored twice, once with its value', {}, RESTORED_TWICE, 'same', 'same'],
  ['was never deleted and has changed', {}, { identity: 'same', data: FOREIGN }, 'same', 'same'],
  ['was recreated identically', {}, {}, 'same', 'same'],
  ['was recreated as ephemeral', {}, { kind: 'ephemeral' }, 'exists', 'kindDiffers'],
  ['was recreated with other data', {}, { data: FOREIGN }, 'exists data', 'replace'],
  ['was recreated with another ACL', {}, { acl: READ_ACL }, 'exists acl', 'replace'],
  ['was recreated with a masked ACL', {}, { acl: READ_ACL, aclMasked: true }, 'exists', 'replace'],
  ['was recreated as unreadable', {}, UNREADABLE, 'exists', 'replace'],
  ['was recreated as an empty parent', { data: null }, { data: Buffer.of(), numChildren: 1 }, 'same', 'replace'],
])('undoing the deletion of a znode that %s', (_title, entry, current, ...expected) => {
  expect(decide(entry, current && { identity: 'other', ...current })).toEqual(expected);
});

const UPDATE_CASES: Case[] = [
  ['is unchanged since', {}, {}, 'write', 'write'],
  ['is gone', {}, null, 'vanished', 'recreate'],
  ['was unreadable', UNREADABLE, {}, 'notRecorded', 'notRecorded'],
  ['is unreadable', {}, UNREADABLE, 'NoAuth', 'NoAuth'],
  ['is already reverted', {}, { data: OLD, acl: OPEN_ACL }, 'same', 'same'],
  ['was changed again', {}, { data: FOREIGN, acl: READ_ACL }, 'changed', 'write'],
  ['was recreated', {}, { identity: 'other' }, 'changed', 'write'],
  ['was restored', {}, { identity: 'restored' }, 'write', 'write'],
  ['has no hash and one new version', { after: null }, {}, 'write', 'write'],
  ['has no hash and two new versions', { after: null }, { version: 2, aversion: 2 }, 'changed', 'write'],
  ['has no hash and was restored', { after: null }, { identity: 'restored' }, 'changed', 'write'],
];

test.each(UPDATE_CASES)('undoing a data change of a znode that %s', (_title, entry, current, ...expected) => {
  const written = current && { data: OWN, version: 1, ...current };
  expect(decide({ action: 'setData', after: hashNodeData(tools, OWN), ...entry }, written)).toEqual(expected);
});

test.each<Case>([
  ...UPDATE_CASES,
  ['had a masked ACL', { aclMasked: true }, {}, 'aclMasked', 'aclMasked'],
  ['has a masked ACL', {}, { aclMasked: true }, 'NoAuth', 'NoAuth'],
  ['has an unreadable ACL', {}, { acl: null }, 'NoAuth', 'NoAuth'],
])('undoing an ACL change of a znode that %s', (_title, entry, current, ...expected) => {
  const written = current && { acl: NO_ADMIN_ACL, aversion: 1, ...current };
  expect(decide({ action: 'setAcl', after: hashAcl(tools, NO_ADMIN_ACL), ...entry }, written)).toEqual(expected);
});

test.each([
  ['a stricter ACL is restored before', NO_ADMIN_ACL, OPEN_ACL, 'write'],
  ['a wider ACL is restored after', OPEN_ACL, NO_ADMIN_ACL, 'defer'],
  ['an ACL that forbids writes is restored after', READ_ACL, OPEN_ACL, 'defer'],
])('%s the data', (_title, original, acl, expected) => {
  expect(decide({ action: 'setAcl', acl: original }, { acl, aversion: 1 }, true)).toEqual([expected, expected]);
});

const OWN_ACCESS = 'ip:10.0.0.1:cdrwa';
const parseAcls = (text: string) => text.split(',').map((each) => parseAcl(each)!);
const RULES: UndoDecisionInput = {
  tools,
  identities: [{ scheme: 'ip', id: '10.0.0.1' }],
  conflicts: 'overwrite',
  contentPending: true,
  hazards: ACCEPTS_NONE,
};

test.each([
  ['waits for its ACL', `${OWN_ACCESS},world:anyone:w`, true, 'defer'],
  ['does not wait a second time', OWN_ACCESS, false, 'write'],
  ['does not wait for an ACL that forbids the write', 'ip:10.0.0.1:r', true, 'write'],
  ['does not wait for an ACL that forbids the read', 'ip:10.0.0.1:w', true, 'write'],
])('a private value %s', (_title, original, contentPending, expected) => {
  const rules = { ...RULES, contentPending };
  const entry = createImage({ action: 'setData', acl: parseAcls(original) });
  const current = { image: createImage({ data: OWN }), identity: 'same' } as const;
  expect(decideUndo({ ...rules, pendingAcls: new Set(['/a']) }, entry, current)).toBe(expected);
  expect(decideUndo(rules, entry, current)).toMatchObject({ reason: 'exposesValue' });
  expect(decideUndo({ ...rules, hazards: ACCEPTS_ALL }, entry, current)).toBe('write');
});

test.each<[string, Fields, Partial<UndoDecisionInput>, string]>([
  ['would expose the value of another client', {}, {}, 'exposesValue'],
  ['is accepted', {}, { hazards: ACCEPTS_ALL }, 'write'],
  ['follows the old value', {}, { laterValues: new Set(['/b']) }, 'write'],
  ['has no value to expose', { data: Buffer.of() }, {}, 'write'],
  ['adds no reader', { acl: NO_ADMIN_ACL }, {}, 'write'],
])('undoing an ACL change to a wider ACL that %s', (_title, fields, options, expected) => {
  const rules = { ...RULES, contentPending: false, laterValues: new Set(['/a']), ...options };
  const image = createImage({ data: FOREIGN, acl: parseAcls(OWN_ACCESS), aversion: 1, ...fields });
  const decision = decideUndo(rules, createImage({ action: 'setAcl' }), { image, identity: 'same' });
  expect(typeof decision === 'string' ? decision : decision.reason).toBe(expected);
});

test.each([
  [true, 'exposesValue'],
  [false, 'write'],
])('undoing the ACL change of an import, with a later value: %s, results in %s', (hasLaterValue, expected) => {
  const rules = { ...RULES, contentPending: false };
  const image = createImage({ data: FOREIGN, acl: parseAcls(OWN_ACCESS), aversion: 1 });
  const decision = decideUndo(rules, createImage({ action: 'setAcl' }), { image, identity: 'same', hasLaterValue });
  expect(typeof decision === 'string' ? decision : decision.reason).toBe(expected);
});

test.each<[JournalEntry['action'], UndoOutcome['action'], string | null, boolean]>([
  ['delete', 'fail', 'NoAuth', true],
  ['delete', 'leave', 'aclMasked', true],
  ['setData', 'leave', 'exposesValue', true],
  ['setData', 'leave', 'changed', false],
  ['delete', 'create', null, false],
  ['create', 'fail', 'NoAuth', false],
])('an undo of %s that ends with %s (%s) keeps the created znodes: %s', (recorded, action, reason, expected) => {
  expect(keepsCreatedZnodes(createImage({ action: recorded }), { action, reason, message: null })).toBe(expected);
});

test.each<[string, UndoOutcome['action'], boolean, Fields]>([
  ['an ancestor', 'create', true, { isAncestor: true }],
  ['an ancestor', 'remove', true, { isAncestor: true }],
  ['an ancestor', 'leave', false, { isAncestor: true }],
  ['a match', 'same', false, { isMatch: true }],
  ['a match', 'leave', true, { isMatch: true }],
  ['any other znode', 'same', true, {}],
])('%s with the outcome %s is counted: %s', (_title, action, isCounted, fields) => {
  expect(isUncounted(createImage(fields), { action, reason: null, message: null })).toBe(!isCounted);
});

test.each([
  ['create', 'delete'],
  ['delete', 'create'],
  ['setData', 'setData'],
  ['setAcl', 'setAcl'],
] as const)('a denied undo of %s names the write %s, and another failure names none', (action, denied) => {
  const fail = (code: ErrorCode) => createUndoFailedOutcome(new KeeperError(code), createImage({ action }));
  expect(fail(ErrorCode.NoAuth).denied).toEqual({ action: denied, path: '/a' });
  expect(fail(ErrorCode.BadVersion).denied).toBeUndefined();
});

test.each([
  ['fail', false],
  ['leave', false],
  ['same', true],
] as const)('the outcome %s counts as restored: %s', (action, expected) => {
  expect(didUndoRestoreZnode({ action, reason: null, message: null })).toBe(expected);
});

test.each<[string, Fields]>([
  ['ACL', { action: 'setData', aclMasked: true }],
  ['data', { action: 'setAcl', data: null }],
])('a vanished znode is not recreated from a record without its %s', (_part, fields) => {
  const entry = createImage(fields);
  const rules = { ...RULES, identities: [], contentPending: false };
  expect(decideUndo(rules, { ...entry, stat: { ...entry.stat, dataLength: OLD.length } }, null)).toMatchObject({
    reason: 'vanished',
  });
});

test.each([
  [5n, 1],
  [700n, 0],
])('an undo that was killed has recreated only its own original: %s', async (czxid, count) => {
  const killed = { path: '/a', original: 5n, firstZxid: 6n, lastZxid: null };
  const journal = { operations: () => [], openArchives: () => ({ listRecreations: () => [killed] }) };
  const findRecreations = createRecreationFinder(journal as never, { atMs: 0 } as never, '/a');
  expect(await findRecreations('/a', 800n, { action: 'create', stat: { ...UNKNOWN_STAT, czxid } })).toHaveLength(count);
});
