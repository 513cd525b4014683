/**
 * Scripts that users write from the manual. Each asserts the exit code, the JSON, the resulting tree and a rough number
 * of requests. They use only released commands, so ZOOSCOPE_CLI can point at a release to list its differences.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  ANONYMOUS,
  at,
  create,
  FOREIGN,
  importFiles,
  MIRROR,
  numbered,
  OVERWRITE,
  PRIVATE,
  read,
  READABLE,
  readValues,
  run,
  runAtTerminal,
  runJson,
  set,
  useScriptServer,
  world,
} from './script-support.ts';
import { startStandaloneForTransferTests } from './support.ts';

type Result = Awaited<ReturnType<typeof runJson>>;
type Expected = Partial<Pick<Result, 'code' | 'items' | 'warnings' | 'error' | 'requests'>> & {
  /** The default is an unchanged tree. */
  readonly tree?: Record<string, string>;
};

async function check(args: readonly string[], { tree, requests = 50, ...json }: Expected, env = {}): Promise<Result> {
  const values = tree ?? (await readValues());
  const result = await runJson(args, env);
  expect.soft(result).toMatchObject({ code: 0, warnings: [], ...json });
  expect.soft(await readValues()).toEqual(values);
  expect.soft(result.requests, 'requests').toBeLessThanOrEqual(requests);
  return result;
}

const toRollback = ({ archive }: Result): string[] => archive?.restore[0]?.split(' ').slice(1) ?? ['no-rollback'];

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a script', () => {
  useScriptServer();

  test('deploys a folder twice, and rolls it back', async () => {
    await create({ url: 'v1', old: 'v1' });
    await create({ token: 'v1' }, PRIVATE);
    const before = await read();
    const tree = { url: 'v2', token: 'v2', pool: '5' };
    const deploy = [...importFiles(tree), ...MIRROR];
    const first = await check(deploy, { items: ['change token', 'change url', 'create pool', 'remove old'], tree });
    await check(deploy, { items: [] });
    await check(toRollback(first), { tree: { url: 'v1', old: 'v1', token: 'v1' }, requests: 60 });
    expect(await read()).toEqual(before);
  });

  test.each([
    ['other options', MIRROR],
    ['--restart', ['--restart']],
  ])('rolls back only release 2, deployed with %s after a conflict and another machine', async (_title, flags) => {
    await create({ conf: '', 'conf/url': 'v0', 'conf/zone': 'eu' });
    const files = { 'conf/added': 'v1', 'conf/url': 'v1', 'conf/zone': 'eu' };
    const release1 = { conf: '', ...files };
    const deploy = importFiles(files);
    await check(deploy, { code: 3, error: 'Exists' });
    await check([...deploy, ...MIRROR], { tree: release1 }, { ZOOSCOPE_HOME: join(world.home, 'other') });
    writeFileSync(join(deploy[1]!, 'conf/pool'), 'v2');
    const second = await check([...deploy, ...flags], { tree: { ...release1, 'conf/pool': 'v2' }, requests: 60 });
    await check(toRollback(second), { items: ['remove conf/pool'], tree: release1 });
  });

  test('adds a value that a private environment has too', async () => {
    await create({ dev: '' });
    await create({ prod: '', 'prod/db.port': '5432' }, PRIVATE);
    const files = { 'dev/db.port': '5432', 'prod/db.port': '5432' };
    await check([...importFiles(files), ...MIRROR], {
      items: ['create dev/db.port'],
      tree: { dev: '', prod: '', ...files },
    });
  });

  test('removes a token while it adds an unrelated key', async () => {
    await create({ url: 'v1' });
    await create({ token: 's3cr3t-token' }, PRIVATE);
    const tree = { url: 'v1', timeout: '30000' };
    const deploy = [...importFiles(tree), ...MIRROR];
    await check(deploy, { code: 2, error: 'AclNotAccepted' });
    await check([...deploy, '--keep-going'], {
      code: 1,
      items: ['leave timeout aclNotStated', 'leave token writesFailed'],
    });
    await check([...deploy, '--accept-acl'], {
      items: ['create timeout', 'remove token'],
      warnings: ['exposesValue'],
      tree,
    });
  });

  test('replaces a token below a private parent', async () => {
    await create({ prod: '', 'prod/token': 's3cr3t-token' }, PRIVATE);
    await check([...importFiles({ 'prod/key': 'rotated' }), ...MIRROR], { tree: { prod: '', 'prod/key': 'rotated' } });
  });

  test('renames the file of a private znode', async () => {
    await create({ url: 'v1' });
    await create({ token: 's3cr3t-token' }, PRIVATE);
    await check([...importFiles({ url: 'v1', key: 's3cr3t-token' }), ...MIRROR, '--keep-going'], {
      code: 1,
      items: ['leave key aclNotStated', 'leave token writesFailed'],
    });
  });

  test('imports five bytes beside 3,000 private znodes', async () => {
    const secrets = numbered(3_000, 'private');
    await create(secrets, PRIVATE);
    await check(importFiles({ flag: 'hello' }), {
      items: ['create flag'],
      tree: { ...secrets, flag: 'hello' },
      requests: 35,
    });
  });

  test('previews a pull request without credentials', async () => {
    await create({ conf: '', 'conf/url': 'v1', 'conf/old': 'v1' }, READABLE);
    const preview = [...importFiles({ 'conf/url': 'v2', pool: '5' }), ...MIRROR, '--dry-run'];
    await check(
      preview,
      { items: ['change conf/url', 'create pool', 'remove conf/old'], warnings: ['needsAuth'] },
      ANONYMOUS,
    );
  });

  test('previews a new file that would inherit a hidden ACL', async () => {
    await create({ conf: '' }, READABLE);
    await check(
      [...importFiles({ 'conf/url': 'v1' }), '--dry-run'],
      { code: 1, items: ['fail conf/url parentAclUnknown'] },
      ANONYMOUS,
    );
  });

  test('previews with credentials that may not write', async () => {
    await create({ url: 'v1' }, `${FOREIGN},world:anyone:r`);
    const { lines } = await check([...importFiles({ url: 'v2' }), ...OVERWRITE, '--dry-run'], {
      code: 1,
      items: ['fail url NoAuth'],
    });
    expect(lines.find(({ path }) => path === 'url')?.plannedAction).toBe('change');
  });

  test('previews below an unreadable parent', async () => {
    await create({ url: 'v1' });
    await create({ vault: '' }, FOREIGN);
    await check(['copy', ...at('/url'), ...at('/vault/url'), '--dry-run', '--accept-acl'], {
      items: ['create'],
      warnings: ['widerThanParent', 'permissionUnknown'],
    });
  });

  test('deploys without credentials', async () => {
    await create({ url: 'v1' }, READABLE);
    const deploy = [...importFiles({ url: 'v2' }), ...OVERWRITE];
    await check(deploy, { code: 2, error: 'PlanIncomplete' }, ANONYMOUS);
    await check([...deploy, '--keep-going'], { code: 1, items: ['fail url NoAuth'] }, ANONYMOUS);
  });

  test('is refused a wider ACL in CI with a pseudo-terminal', async () => {
    await create({ staging: 'v2' });
    await create({ prod: 'v1' }, PRIVATE);
    const shown = await runAtTerminal(['copy', ...at('/staging'), ...at('/prod'), ...OVERWRITE, '--json'], 'n', {
      CI: 'true',
    });
    expect.soft(shown).toMatchObject({ code: 2, out: expect.stringContaining('AclNotAccepted') });
    expect(await readValues()).toEqual({ staging: 'v2', prod: 'v1' });
  });

  test('is not asked about a mass deletion in CI with a pseudo-terminal', async () => {
    await create({ a: '1', b: '1', c: '1' });
    const shown = await runAtTerminal([...importFiles({ a: '1' }), ...MIRROR, '--json'], 'n', { CI: 'true' });
    expect.soft(shown).toMatchObject({ code: 2, out: expect.stringContaining('add --yes') });
    expect(await readValues()).toEqual({ a: '1', b: '1', c: '1' });
  });

  test('adds a file with --policy unchanged', async () => {
    await create({ url: 'v1' }, READABLE);
    await check([...importFiles({ url: 'v1', 'db/pool': '5' }), '--policy', 'unchanged'], {
      tree: { url: 'v1', db: '', 'db/pool': '5' },
    });
  });

  test('treats the root like any other parent with --policy unchanged', async () => {
    const fresh = await startStandaloneForTransferTests();
    try {
      const importAtRoot = async (files: Record<string, string>) =>
        (await run([...importFiles(files).slice(0, 2), fresh.connectString, '/', '--policy', 'unchanged'])).code;
      expect([await importAtRoot({ a: '1' }), await importAtRoot({ a: '1', b: '1' })]).toEqual([0, 0]);
      await run(['delete', fresh.connectString, '/b']);
      expect(await importAtRoot({ a: '1', b: '1' })).toBe(2);
    } finally {
      await fresh.stopAll();
    }
  });

  test('is told that a recursive setAcl with an unreadable child wrote nothing', async () => {
    await create({ a: '1' });
    await create({ vault: '1' }, FOREIGN);
    const before = await read();
    const { code, err } = await runJson([
      'sh',
      world.address,
      '--yes',
      '-c',
      `setAcl -R ${world.root} world:anyone:cdrw`,
    ]);
    expect([code, await read()]).toEqual([1, before]);
    expect(err).toMatch(/"error":"NotAll".*Nothing was written.*addauth/);
  });

  test('has a file for a znode that a colleague has deleted, with --policy unchanged', async () => {
    await create({ url: 'v1', pool: '5' });
    await world.superuser.delete(`${world.root}/pool`, -1);
    const { err } = await check([...importFiles({ url: 'v1', pool: '5' }), '--policy', 'unchanged'], {
      code: 2,
      error: 'BadOptions',
    });
    expect(err).toMatch(/may have deleted \S+pool.*"skip"/);
  });

  test('mirrors 2,000 znodes with an exclusion that matches nothing', async () => {
    await create(numbered(2_000, 'v1'), READABLE);
    const tree = { ...numbered(2_000, 'v1'), added: 'value' };
    const mirror = [...importFiles(tree), ...MIRROR, '--exclude', '*.tmp'];
    await check([...mirror, '--dry-run'], { warnings: ['unmatchedExclusion'], requests: 2_300 });
    await check(mirror, { items: ['create added'], warnings: ['unmatchedExclusion'], tree, requests: 4_600 });
  });

  test('misspells an exclusion', async () => {
    await create({ url: 'v1' });
    await create({ secrets: 'key' }, PRIVATE);
    const mirror = [...importFiles({ url: 'v2' }), ...MIRROR, '--exclude', './secrets'];
    for (const flags of [['--dry-run'], []]) await check([...mirror, ...flags], { code: 2, error: 'BadOptions' });
  });

  test('backs up, detects drift and restores what is missing', async () => {
    await create({ url: 'v1', token: 'key' }, PRIVATE);
    const file = join(world.home, 'backup.jsonl.gz');
    await check(['export', ...at(), '-o', file], {});
    await set('url', 'v2');
    await world.superuser.delete(`${world.root}/token`, -1);
    await check(['diff', file, ...at()], { code: 1, items: ['change url', 'remove token'] });
    await check(['import', file, ...at(), '--policy', 'skip'], {
      items: ['create token', 'leave url exists'],
      tree: { url: 'v2', token: 'key' },
    });
    expect((await read()).get('token')?.acl).toBe(PRIVATE);
  });

  test('moves a subtree aside, deletes it and restores it', async () => {
    await create({ v1: '', 'v1/token': 'key' }, PRIVATE);
    const tree = { old: '', 'old/token': 'key' };
    await check(['move', ...at('/v1'), ...at('/old')], { tree, requests: 80 });
    await check(['delete', ...at('/old'), '--yes'], { code: 2, error: 'InvalidParams' });
    const deleted = await check(['delete', ...at('/old'), '-r', '--yes', '--archive', join(world.home, 'old.jsonl')], {
      tree: {},
    });
    await check(toRollback(deleted), { tree });
  });

  test('creates, sets and deletes a flag', async () => {
    expect(await run(['create', ...at('/flag'), 'on'])).toMatchObject({ code: 0, out: `Created ${world.root}/flag\n` });
    expect(await run(['set', ...at('/flag'), 'off'])).toMatchObject({ code: 0, out: '' });
    await check(['delete', ...at('/flag')], { items: ['remove'], tree: {} });
  });

  test('sets a flag in CI only if it has the expected version', async () => {
    await create({ flag: 'on' });
    await check(['set', ...at('/flag'), 'off', '-v', '0'], { tree: { flag: 'off' } }, { CI: 'true' });
    await check(['set', ...at('/flag'), 'on', '-v', '0'], { code: 1 }, { CI: 'true' });
  });

  test('removes a preview environment in CI only with --yes, and fails if it is missing', async () => {
    await create({ pr: '', 'pr/token': 'key' }, PRIVATE);
    const remove = ['delete', ...at('/pr'), '--recursive'];
    const items = ['remove', 'remove token'];
    await check(remove, { code: 2 }, { CI: 'true' });
    await check([...remove, '--dry-run'], { items }, { CI: 'true' });
    await check([...remove, '--yes'], { items, tree: {} }, { CI: 'true' });
    await check([...remove, '--yes'], { code: 2, error: 'NoNode' }, { CI: 'true' });
  });

  test('deletes around an unreadable znode', async () => {
    await create({ pr: '', 'pr/url': 'v1' });
    await create({ 'pr/vault': 'key' }, FOREIGN);
    await check(['delete', ...at('/pr'), '--recursive', '--yes'], {
      code: 1,
      items: ['leave hasChildren', 'leave vault unreadable', 'remove url'],
      tree: { pr: '', 'pr/vault': 'key' },
    });
  });

  test('prunes old releases with --where and --recursive, which keeps a match with children', async () => {
    await create({ v0: '', 'v0/file': '0', v1: '1', v2: '2' });
    await check(['delete', ...at(), '--where', 'name ~ ^v', '--keep-newest', '1', '--recursive', '--yes'], {
      items: ['leave v0 hasChildren', 'leave v2 newest', 'remove v1'],
      tree: { v0: '', 'v0/file': '0', v2: '2' },
    });
  });

  test('archives finished jobs, and restores them from the file', async () => {
    const tree = { job1: '1', job2: '2', keep: '3' };
    await create(tree);
    const archive = join(world.home, 'jobs.jsonl');
    await check(['delete', ...at(), '--where', 'name ~ ^job', '--yes', '--archive', archive], { tree: { keep: '3' } });
    await check(['import', archive, ...at(), '--policy', 'skip'], { items: ['create job1', 'create job2'], tree });
  });

  test('promotes a release after its first move has stopped at a conflict', async () => {
    await create({ green: '', 'green/url': 'v2', live: '', 'live/url': 'v1' });
    const promote = ['move', ...at('/green'), ...at('/live')];
    const old = { old: '', 'old/url': 'v1' };
    await check(promote, { code: 3, error: 'Exists' });
    await check(['move', ...at('/live'), ...at('/old')], {
      tree: { ...old, green: '', 'green/url': 'v2' },
      requests: 80,
    });
    await check([...promote, '--restart'], { tree: { ...old, live: '', 'live/url': 'v2' }, requests: 80 });
  });

  test('restricts a subtree with a recursive setAcl only with --yes', async () => {
    await create({ conf: '', 'conf/url': 'v1' });
    const restrict = ['sh', world.address, '-c', `setAcl -R ${world.root}/conf ${READABLE}`];
    const before = await read();
    await check(restrict, { code: 2 });
    expect(await read()).toEqual(before);
    await check([...restrict, '--yes'], {});
    expect((await run(['set', ...at('/conf/url'), 'v2'], ANONYMOUS)).code).toBe(1);
    await check(['set', ...at('/conf/url'), 'v2'], { tree: { conf: '', 'conf/url': 'v2' } });
  });
});
