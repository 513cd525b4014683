/** Tests small pure functions of the znode view and the panels. */

import { describe, expect, it } from 'vitest';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { AclReadResult } from '#app/znodes/contract/nodes.ts';
import { chooseInitialTab } from '#app/explorer/view/node-tabs.ts';
import {
  isSequentialCreateMode,
  validateNewNodePath,
  getParentOfTypedPath,
  resolveRenameTarget,
  predictSequentialPath,
  parseTtlMs,
  normalizeNewNodePath,
} from '#app/explorer/view/dialogs/new-node-form.ts';
import { findChangedLines } from '#core/model/line-diff.ts';
import {
  applyAclReadResult,
  applyAclWriteOutcome,
  applyAclEdit,
  revertAclEdit,
  getCurrentAclEntries,
  INITIAL_ACL_EDITOR_STATE,
} from '#app/acl/view/stores/acl-doc.ts';
import { findServerOutliers } from '#app/ensemble/view/stores/cluster-outliers.ts';
import { NODE_CREATE_MODES } from '#app/jobs/view/stores/node-jobs.ts';
import { createNodeReadResult } from '../../shared/view/fake-api.ts';

describe('the form for a new znode', () => {
  it('recognizes the sequential kinds', () => {
    expect(NODE_CREATE_MODES.filter(isSequentialCreateMode)).toEqual([
      'persistentSequential',
      'ephemeralSequential',
      'ttlSequential',
    ]);
  });

  it('parses a TTL and rejects invalid ones', () => {
    expect(parseTtlMs('1', 'h')).toBe(3_600_000n);
    expect(parseTtlMs('0.5', 's')).toBe(500n);
    expect(parseTtlMs('1099511627775', 'ms')).toBe(1_099_511_627_775n);
    for (const invalid of ['', 'x', '0', '-1', '1e999']) expect(parseTtlMs(invalid, 'ms')).toBeNull();
    expect(parseTtlMs('1099511627776', 'ms')).toBeNull();
    expect(parseTtlMs('13000', 'd')).toBeNull();
  });

  it('validates a path while it is typed', () => {
    expect(validateNewNodePath('/a/', '/a', false)).toEqual({ kind: 'unnamed', path: '' });
    expect(validateNewNodePath('/', '/', false)?.kind).toBe('unnamed');
    expect(validateNewNodePath('/a/b', '/a', false)).toBeNull();
    expect(validateNewNodePath('/a/b/', '/a', false)).toBeNull();
    expect(validateNewNodePath('/a/', '/a', true)).toBeNull();
    expect(validateNewNodePath('a/b', '/a', false)?.kind).toBe('bad');
    expect(validateNewNodePath('/a//b', '/a', true)?.kind).toBe('bad');
    expect(validateNewNodePath('/a/..', '/a', false)?.kind).toBe('bad');
    expect(validateNewNodePath('/a/..', '/a', true)).toBeNull();
    expect(normalizeNewNodePath(' /a/b/ ', false)).toBe('/a/b');
    expect(normalizeNewNodePath('/a/', true)).toBe('/a/');
  });

  it("predicts the number of a sequential znode from its parent's stat", () => {
    expect(predictSequentialPath('/q/n-', { cversion: 7, numChildren: 3 })).toBe('/q/n-0000000005');
    expect(getParentOfTypedPath('/q/n-')).toBe('/q');
    expect(getParentOfTypedPath('/q/')).toBe('/q');
    expect(getParentOfTypedPath('q')).toBeNull();
  });
});

describe('the initial tab of a znode', () => {
  it.each([
    ['data', 0, 2, 'children'],
    ['data', 5, 2, 'data'],
    ['children', 5, 2, 'children'],
    ['children', 5, 0, 'data'],
    ['acl', 0, 2, 'acl'],
  ])('after %s, with %i bytes and %i children, is %s', (chosen, dataLength, numChildren, expected) => {
    expect(chooseInitialTab(chosen, { dataLength, numChildren })).toBe(expected);
  });
});

describe('the line diff', () => {
  const changedIndexes = (before: string, after: string) => {
    const found = findChangedLines(before.split(' '), after.split(' '));
    return [[...found.before], [...found.after]];
  };
  it('marks the lines outside the longest common subsequence', () => {
    expect(changedIndexes('a b c', 'a b c')).toEqual([[], []]);
    expect(changedIndexes('a b c', 'a x c')).toEqual([[1], [1]]);
    expect(changedIndexes('a c', 'a b c')).toEqual([[], [1]]);
    expect(changedIndexes('a b c d', 'a d')).toEqual([[1, 2], []]);
    expect(changedIndexes('a b a c', 'b a x c')).toEqual([[0], [2]]);
  });
  it('marks all lines of two huge texts instead of computing a detailed diff', () => {
    const found = findChangedLines(
      Array.from({ length: 2000 }, (_, i) => `a${i}`),
      Array.from({ length: 2000 }, (_, i) => `b${i}`),
    );
    expect([found.before.size, found.after.size]).toEqual([2000, 2000]);
  });
});

describe('outlier detection in a cluster', () => {
  const server = (fields: Partial<ServerStatus>): ServerStatus => ({
    server: 'a',
    reach: 'up',
    role: 'follower',
    observes: false,
    version: '3.8.4',
    zxid: 1n,
    epoch: 7,
    counter: 1,
    lag: 0,
    latencyMs: { min: 0, avg: 1, max: 9 },
    roundTripMs: 1,
    connections: 1,
    outstanding: 0,
    nodeCount: 1000,
    received: 0,
    sent: 0,
    watchCount: 0,
    ephemerals: 0,
    dataBytes: 0,
    syncedFollowers: null,
    refused: [],
    current: false,
    atMs: 0,
    failure: null,
    ...fields,
  });
  const leader = server({ role: 'leader' });
  const outliersWith = (fields: Partial<ServerStatus>, ...others: ServerStatus[]) => {
    const own = server(fields);
    return [...findServerOutliers(own, [leader, own, ...(others.length === 0 ? [server({})] : others)])];
  };

  it('finds nothing if all servers are alike', () => expect(outliersWith({})).toEqual([]));
  it('marks each metric that deviates', () => {
    expect(outliersWith({ lag: 5000 })).toEqual(['lag']);
    expect(outliersWith({ lag: 3 })).toEqual([]);
    expect(outliersWith({ epoch: 6 })).toEqual(['epoch']);
    expect(outliersWith({ outstanding: 400 })).toEqual(['outstanding']);
    expect(outliersWith({ recentLatencyMs: 80 })).toEqual(['latency']);
    expect(outliersWith({ recentLatencyMs: 8 })).toEqual([]);
    // A high lifetime average is not an outlier: this server was slow in the past and has been idle since.
    expect(outliersWith({ latencyMs: { min: 0, avg: 80, max: 900 } })).toEqual([]);
    expect(outliersWith({ roundTripMs: 300 })).toEqual(['roundTrip']);
    expect(outliersWith({ version: '3.6.0' })).toEqual(['version']);
    expect(outliersWith({ nodeCount: 5 })).toEqual(['nodes']);
    expect(outliersWith({ nodeCount: 990 })).toEqual([]);
  });
  it('accepts a follower in the previous epoch until the first transaction of the new epoch', () => {
    const own = server({ epoch: 6, counter: 40 });
    expect([...findServerOutliers(own, [server({ role: 'leader', counter: 0 }), own])]).toEqual([]);
    expect([...findServerOutliers(own, [server({ role: 'leader', counter: 1 }), own])]).toEqual(['epoch']);
  });
  it('marks no server if there is no majority to compare with', () => {
    const own = server({ version: '3.9.0' });
    expect([...findServerOutliers(own, [leader, own])]).toEqual([]);
  });
});

describe('an ACL edit', () => {
  const open = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }];
  const readable = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];
  const rights = { read: true, write: true, create: true, delete: true, admin: true };
  const value = (acl: typeof open, aversion: number): AclReadResult => {
    const { stat, read } = createNodeReadResult('', 0);
    return { path: '/a', acl, stat: { ...stat, aversion }, rights, identities: null, masked: false, read };
  };

  it("survives reads, and the server's newer ACL is stored separately", () => {
    const edited = applyAclEdit(applyAclReadResult(INITIAL_ACL_EDITOR_STATE, value(open, 0)), readable);
    expect(applyAclReadResult(edited, value(open, 0)).theirs).toBeNull();
    const changed = applyAclReadResult(edited, value([...open, ...readable], 1));
    expect(getCurrentAclEntries(changed)).toEqual(readable);
    expect(changed.theirs?.stat.aversion).toBe(1);
    expect(changed.base?.stat.aversion).toBe(0);
    expect(revertAclEdit(changed)).toMatchObject({ draft: null, base: { stat: { aversion: 1 } } });
  });

  it('ends when it is saved, and is kept on a conflict', () => {
    const edited = applyAclEdit(applyAclReadResult(INITIAL_ACL_EDITOR_STATE, value(open, 0)), readable);
    expect(applyAclWriteOutcome(edited, readable, { kind: 'written', value: value(readable, 1) })).toMatchObject({
      draft: null,
      theirs: null,
    });
    const conflict = applyAclWriteOutcome(edited, readable, { kind: 'conflict', current: value(open, 4) });
    expect(getCurrentAclEntries(conflict)).toEqual(readable);
    expect(conflict.theirs?.stat.aversion).toBe(4);
    expect(applyAclWriteOutcome(edited, readable, { kind: 'gone' })).toMatchObject({ gone: true, draft: readable });
  });

  it('ends when the ACL is changed back to the original', () => {
    const edited = applyAclEdit(applyAclReadResult(INITIAL_ACL_EDITOR_STATE, value(open, 0)), readable);
    expect(applyAclEdit(edited, open).draft).toBeNull();
  });
});

it.each([
  ['/a/b', ' c ', 'fits', '/a/c'],
  ['/b', 'c', 'fits', '/c'],
  ['/a/b', 'b', 'same', '/a/b'],
  ['/a/b', '', 'same', '/a/b'],
  ['/a/b', 'c/d', 'slash', '/a/c/d'],
  ['/a/b', '..', 'bad', '/a/..'],
] as const)('renaming %s to “%s” gives the result %s', (path, name, kind, renamed) => {
  expect(resolveRenameTarget(path, name)).toEqual({ kind, path: renamed });
});
