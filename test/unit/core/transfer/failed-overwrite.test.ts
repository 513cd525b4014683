/** Tests that an overwrite whose data is not written gives the remaining value no new reader, and reports what it did. */

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { TransferJobDeps } from '#core/transfer/api.ts';
import {
  ALICE_IDENTITY,
  createCopyJobSpec,
  createEnsembleWithAcls,
  formatZnodeAcl,
  parseAclEntries,
  readZnodeText,
} from './acl-helpers.ts';
import {
  listJobOutcomesForPath,
  runTransferJob,
  startTransferJob,
  type FakeTransferEnsemble,
} from './engine-helpers.ts';

const ALICE = 'digest:alice:hash:cdrwa';
const WITH_BOB = `${ALICE},digest:bob:hash:r`;
const WITH_CAROL = `${ALICE},digest:carol:hash:r`;
const OPEN = 'world:anyone:cdrwa';

function createOverwriteSpec(target: FakeTransferEnsemble, acl: string) {
  const source = createEnsembleWithAcls({ '/a': `new ${acl}`, ...(target.nodes.has('/a/b') && { '/a/b': 'v' }) });
  return createCopyJobSpec(source, target.source({ ids: [ALICE_IDENTITY] }), { policy: 'overwrite' });
}

async function overwrite(
  target: FakeTransferEnsemble,
  acl: string,
  dryRun = false,
  deps: Partial<TransferJobDeps> = {},
) {
  const { items } = await runTransferJob(createOverwriteSpec(target, acl), { dryRun }, deps);
  return [...listJobOutcomesForPath(items, ''), readZnodeText(target, '/a'), formatZnodeAcl(target, '/a')];
}

function createFullEnsemble(acl: string): FakeTransferEnsemble {
  const target = createEnsembleWithAcls({ '/a': `old ${acl}` });
  target.set = (path) => {
    throw new KeeperError(ErrorCode.QuotaExceeded, path);
  };
  return target;
}

describe('if a quota refuses the data', () => {
  test.each([
    ['a wider ACL is not set', ALICE, OPEN, 0],
    ['an ACL that granted WRITE is taken back', 'digest:alice:hash:ra', OPEN, 2],
    ['an ACL with other readers is taken back', WITH_BOB, WITH_CAROL, 2],
    ['a temporary ACL with other readers is taken back', WITH_BOB, 'digest:carol:hash:r', 2],
  ])('%s', async (_title, oldAcl, newAcl, aclWrites) => {
    const target = createFullEnsemble(oldAcl);
    expect(await overwrite(target, newAcl)).toEqual(['fail QuotaExceeded', 'old', oldAcl]);
    expect(target.node('/a').aversion).toBe(aclWrites);
  });

  test.each([
    ['a stricter ACL stays', OPEN, ALICE],
    ['an ACL that revoked ADMIN stays', WITH_BOB, 'digest:alice:hash:rw,digest:carol:hash:r'],
  ])('%s, and the report says so', async (_title, oldAcl, newAcl) => {
    expect(await overwrite(createFullEnsemble(oldAcl), newAcl)).toEqual(['fail partlyWritten', 'old', newAcl]);
  });
});

describe('if the connection is lost after the ACL went first', () => {
  /** Loses the reply to the first such request, which is applied unless it fails. */
  function loseReply(target: FakeTransferEnsemble, lostOperation: string, meanwhile = () => {}): FakeTransferEnsemble {
    target.fault = (operation, _path, session) => {
      if (operation !== lostOperation) return null;
      target.fault = () => null;
      session.cut(1);
      meanwhile();
      return 'drop';
    };
    return target;
  }

  describe.each(['setACL', 'setData'])('with the reply to %s', (operation) => {
    test('the job completes the overwrite', async () => {
      const target = loseReply(createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` }), operation);
      expect(await overwrite(target, WITH_CAROL)).toEqual(['change', 'new', WITH_CAROL]);
      expect(target.node('/a').aversion).toBe(1);
    });

    test.each([
      ['an ACL that granted WRITE is taken back', 'digest:alice:hash:ra', OPEN, 'QuotaExceeded'],
      ['an ACL with other readers is taken back', WITH_BOB, WITH_CAROL, 'QuotaExceeded'],
      ['a temporary ACL with other readers is taken back', WITH_BOB, 'digest:carol:hash:r', 'QuotaExceeded'],
      ['a stricter ACL stays', OPEN, ALICE, 'partlyWritten'],
      ['an ACL that revoked ADMIN stays', WITH_BOB, 'digest:alice:hash:rw,digest:carol:hash:r', 'partlyWritten'],
    ])('%s if a quota refuses the data', async (_title, oldAcl, newAcl, reason) => {
      const target = loseReply(createFullEnsemble(oldAcl), operation);
      const acl = reason === 'partlyWritten' ? newAcl : oldAcl;
      expect(await overwrite(target, newAcl)).toEqual([`fail ${reason}`, 'old', acl]);
    });
  });

  test('the ACL is taken back if the data always closes the connection', async () => {
    const target = createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` });
    target.fault = (operation) => (operation === 'setData' ? 'drop' : null);
    expect(await overwrite(target, WITH_CAROL)).toEqual(['fail ConnectionLoss', 'old', WITH_BOB]);
  });

  test.each(['the first attempt', 'a retry'])('the ACL stays if %s may have been overwritten', async (attempt) => {
    const target = createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` });
    const loseData = () => void loseReply(target, 'setData', () => target.set('/a', encodeUtf8('other')));
    if (attempt === 'a retry') loseReply(target, 'setACL', loseData);
    else loseData();
    expect(await overwrite(target, WITH_CAROL)).toEqual(['fail partlyWritten', 'other', WITH_CAROL]);
  });
});

describe('after the ACL went first', () => {
  type Handler = (...args: Parameters<FakeTransferEnsemble['fault']>) => 'drop' | void;
  const pass: Handler = () => {};
  const drop: Handler = () => 'drop';
  const lose: Handler = (_operation, _path, session) => (session.cut(1), 'drop');
  const bobAcl = parseAclEntries(...WITH_BOB.split(','));

  /** Each handler runs before the next request with its operation. */
  function follow(target: FakeTransferEnsemble, ...steps: [string, Handler][]): void {
    target.fault = (...args) => (steps[0]?.[0] === args[0] ? (steps.shift()?.[1](...args) ?? null) : null);
  }

  test.each([
    ['request', drop],
    ['reply', lose],
  ])('a rollback survives the loss of its %s', async (_title, handler) => {
    const target = createFullEnsemble(WITH_BOB);
    follow(target, ['setACL', pass], ['setACL', handler]);
    expect(await overwrite(target, WITH_CAROL)).toEqual(['fail QuotaExceeded', 'old', WITH_BOB]);
  });

  test("the former readers never see the job's value if another client writes it", async () => {
    const target = createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` });
    follow(target, ['setData', () => void target.set('/a', encodeUtf8('new'))]);
    expect(await overwrite(target, WITH_CAROL)).toEqual(['change', 'new', WITH_CAROL]);
    expect(target.node('/a').aversion).toBe(1);
  });

  test('the ACL stays if another client writes after the refusal', async () => {
    const target = createFullEnsemble(WITH_BOB);
    const write = () => void Object.assign(target.node('/a'), { data: encodeUtf8('new'), version: 1 });
    follow(target, ['setData', pass], ['getACL', write]);
    expect(await overwrite(target, WITH_CAROL)).toEqual(['fail partlyWritten', 'new', WITH_CAROL]);
  });

  test("a rollback leaves another client's new znode alone", async () => {
    const target = createFullEnsemble(WITH_BOB);
    const recreate = (): void => {
      const { acl } = target.node('/a');
      target.remove('/a');
      target.put('/a', 'theirs', acl);
      target.setAcl('/a', acl);
    };
    follow(target, ['setData', pass], ['getACL', recreate]);
    expect((await overwrite(target, WITH_CAROL)).slice(1)).toEqual(['theirs', WITH_CAROL]);
  });

  test('a retry sets the ACL again if another client has reverted it', async () => {
    const target = createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` });
    follow(target, ['setACL', lose], ['setData', () => (target.setAcl('/a', bobAcl), 'drop')]);
    expect(await overwrite(target, WITH_CAROL)).toEqual(['change', 'new', WITH_CAROL]);
  });

  test('a cancelled job still writes the data', async () => {
    const target = createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` });
    const { job } = startTransferJob(createOverwriteSpec(target, WITH_CAROL));
    follow(target, ['setACL', lose], ['sync', () => job.cancel()]);
    await job.run();
    expect([readZnodeText(target, '/a'), formatZnodeAcl(target, '/a')]).toEqual(['new', WITH_CAROL]);
  });
});

test('an identical ACL that another client has set is not taken back', async () => {
  const target = createFullEnsemble(WITH_BOB);
  const acl = parseAclEntries(...WITH_CAROL.split(','));
  const save = async (): Promise<void> => void Object.assign(target.node('/a'), { acl, aversion: 1 });
  expect((await overwrite(target, WITH_CAROL, false, { before: { save } })).slice(1)).toEqual(['old', WITH_CAROL]);
});

test('the ACL is not set before a data write that is already outdated', async () => {
  const target = createEnsembleWithAcls({ '/a': `old ${WITH_BOB}` });
  // A job saves the undo entries between its read and its write.
  const save = async (): Promise<void> => {
    if (target.node('/a').version === 0) target.set('/a', null);
  };
  expect(await overwrite(target, WITH_CAROL, false, { before: { save } })).toEqual(['change', 'new', WITH_CAROL]);
  expect(target.node('/a').aversion).toBe(1);
});

test.each([
  [OPEN, {}, 'change'],
  ['world:anyone:ra', {}, 'fail NoAuth'],
  ['world:anyone:rw', {}, 'change'],
  ['world:anyone:rw', { '/a/b': 'v' }, 'fail NoAuth'],
])('without WRITE permission, the dry run predicts the overwrite with %s and %j', async (newAcl, children, outcome) => {
  const oldAcl = 'digest:alice:hash:ra';
  const target = createEnsembleWithAcls({ '/a': `old ${oldAcl}`, ...children });
  const { items } = await runTransferJob(createOverwriteSpec(target, newAcl), {
    dryRun: true,
    plannedLogin: 'unknown',
  });
  expect(listJobOutcomesForPath(items, '')).toEqual([outcome]);
  expect(await overwrite(target, newAcl)).toEqual([
    outcome,
    ...(outcome === 'change' ? ['new', newAcl] : ['old', oldAcl]),
  ]);
});
