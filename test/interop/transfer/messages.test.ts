/** Checks what the commands tell people about a job, on an Apache server: no secrets, no codes and no false success. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { toDigestId } from '../../sim/review/model.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  at,
  create,
  FOREIGN,
  importFiles,
  OVERWRITE,
  READABLE,
  run,
  runJson,
  useScriptServer,
  world,
} from './script-support.ts';

const PROVIDER = encodeURIComponent('dubbo://10.0.0.7:20880/shop.Cart?token=s3cr3t&version=1');
const MASKED = PROVIDER.replace('s3cr3t', '••••••');

async function print(args: readonly string[]) {
  const { code, out, err, undo } = await run(args);
  return { code, text: out + err, undo };
}

async function expectMasked(args: readonly string[]) {
  const printed = await print(args);
  expect(printed.text, args.join(' ')).toContain(MASKED);
  expect(printed.text, args.join(' ')).not.toContain('s3cr3t');
  return printed;
}

const inConsole = (line: string): string[] => ['sh', world.address, '-c', line.replaceAll('~', world.root)];

describeWithPrerequisites(['java', 'zookeeper'], 'the messages of a job', () => {
  useScriptServer();

  async function createProviders(): Promise<void> {
    await create({ a: '', b: '', c: '', [`a/${PROVIDER}`]: 'one', [`b/${PROVIDER}`]: 'two' });
    await create({ [`c/${PROVIDER}`]: 'three' }, READABLE);
  }

  test('the commands mask the token in a name', async () => {
    await createProviders();
    await expectMasked(['copy', ...at('/a'), ...at('/new'), '--dry-run']);
    await expectMasked(['copy', ...at('/a'), ...at('/b')]);
    await expectMasked(['copy', ...at('/a'), ...at('/c'), ...OVERWRITE]);
    await expectMasked(['diff', ...at('/a'), ...at('/b')]);
    await expectMasked(['export', ...at(`/missing/${PROVIDER}`), '-o', join(world.home, 'export.jsonl')]);
    await expectMasked(['locks', ...at(`/missing/${PROVIDER}`)]);

    const { undo } = await expectMasked(['delete', ...at(`/a/${PROVIDER}`), '--recursive', '--yes']);
    await expectMasked(['undo']);
    await expectMasked([...undo, '--dry-run']);
  });

  test("the console's jobs mask it too", async () => {
    await createProviders();
    await expectMasked(inConsole('diff ~/a ~/b'));
    await expectMasked([...inConsole('deleteall ~/a'), '--dry-run']);
    await expectMasked([...inConsole('cp -r -f ~/a ~/c'), '--yes']);
  });

  test('JSON and listings keep the name', async () => {
    await createProviders();
    expect((await runJson(['diff', ...at('/a'), ...at('/b')])).items).toEqual([`change ${PROVIDER}`]);
    expect((await run([...inConsole('diff ~/a ~/b'), '--json'])).out).toContain(PROVIDER);
    expect((await run(['ls', ...at('/a')])).out).toContain(PROVIDER);
  });

  test('a job that exits with 1 is not done, and its reasons are words', async () => {
    await create({ hidden: '' }, `${toDigestId('deploy:hunter2')}:cdrw,${toDigestId('app:one')}:r`);
    const command = importFiles({ 'hidden/new': 'x', open: 'y' });

    const preview = await print([...command, '--dry-run']);
    expect(preview.text).toContain(': would be refused (dry run');
    expect(preview.text).toContain('the import would be refused, unless you fix or accept these problems');

    const partial = await print([...command, '--keep-going']);
    expect(partial.text).toContain(': incomplete (1 created');
    for (const { code, text } of [preview, partial]) {
      expect(code).toBe(1);
      expect(text).toContain("the znode would inherit its parent's ACL");
      expect(text).not.toMatch(/parentAclUnknown|\bdone\b/);
    }

    expect((await runJson([...command, '--keep-going'])).items).toEqual(['fail hidden/new parentAclUnknown']);
  });

  test('a diff is done only if the sides are equal', async () => {
    await create({ a: 'one', b: 'one', c: 'two', d: 'one' });
    await create({ 'd/unreadable': '' }, FOREIGN);
    const compareWith = async (path: string) => {
      const { code, text } = await print(['diff', ...at('/a'), ...at(path)]);
      return [code, /^diff A .*: (.*)$/m.exec(text)?.[1]];
    };
    expect(await compareWith('/b')).toEqual([0, 'done']);
    expect(await compareWith('/c')).toEqual([1, 'different']);
    expect(await compareWith('/d')).toEqual([1, 'not compared in full']);
  });

  test('a release that overwrites a secret has no notice, but an export of it has one', async () => {
    await create({ 'db.password': 'one' });
    const file = join(world.home, 'application.properties');
    writeFileSync(file, 'db.password=two\n');
    const released = await run(['import', file, ...at(), ...OVERWRITE]);
    expect(released).toMatchObject({ code: 0, out: expect.stringContaining(': done (1 updated') as string });
    expect(released.err).not.toContain('secrets');

    const exported = await run(['export', ...at(), '-o', join(world.home, 'export.jsonl')]);
    expect(exported.err).toContain('may contain secrets');
  });
});
