/** Tests `export --redact` on Apache's server, with the parsers that applications use. */

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ORDINARY_VALUE, PLANTED_SECRET, plantSecrets } from '../../support/planted-secrets.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import { readAsApplications } from '../../support/settings-readers.ts';
import { CLI_PATH, runLauncherUntilExit } from '../local-ensemble/launcher-support.ts';
import { createFolder } from '../../sim/review/command-line.ts';
import { at, create, PRIVATE, readValues, run, useScriptServer, world } from './script-support.ts';

const PARSE_XML = 'import json, sys, xml.dom.minidom as m; [m.parseString(each) for each in json.load(sys.stdin)]';

describeWithPrerequisites(['java', 'maven', 'zookeeper', 'kazoo'], 'export --redact', () => {
  useScriptServer();

  test('no planted secret survives, and each value still parses', async () => {
    const { values, count } = plantSecrets();
    expect(count).toBeGreaterThanOrEqual(200);
    for (const { name, data } of values) await world.superuser.create(`${world.root}/${name}`, data);

    const { code, out, err } = await run(['export', ...at(), '--redact', '--consistent', '-o', '-']);
    expect(code, err).toBe(0);
    const lines = out.match(/.+/g)!.map((line) => JSON.parse(line) as Record<string, string | undefined>);
    const texts = values.map(({ name, syntax, encoding }) => {
      const { text, base64 = '' } = lines.find(({ path }) => path === name)!;
      return { syntax, text: encoding.decode(text === undefined ? Buffer.from(base64, 'base64') : Buffer.from(text)) };
    });
    for (const { text } of texts) expect(text).not.toMatch(PLANTED_SECRET);

    const settings = texts.flatMap(({ syntax, text }) => (syntax === 'xml' ? [] : { syntax, text }));
    for (const { plain } of await readAsApplications(settings)) expect(JSON.stringify(plain)).toContain(ORDINARY_VALUE);

    const documents = texts.filter(({ syntax }) => syntax === 'xml').map(({ text }) => text);
    for (const text of documents) expect(text).toContain(ORDINARY_VALUE);
    execFileSync(requirePrerequisites('kazoo').kazoo.python, ['-c', PARSE_XML], { input: JSON.stringify(documents) });
  }, 120_000);

  test('a value is hidden if only the chroot has a secret name', async () => {
    await create({ secrets: '', 'secrets/db': 'hunter2', plain: '', 'plain/db': 'db-1' });
    const address = (chroot: string): string => `${world.address}${world.root}/${chroot}`;
    const file = join(world.home, 'chroot.jsonl');
    await run(['export', address('secrets'), '/', '-o', file]);

    for (const args of [
      ['export', address('secrets'), '/', '--redact', '-o', '-'],
      ['diff', address('plain'), '/', address('secrets'), '/', '--patch'],
      ['diff', address('plain'), '/', file, '--patch'],
      ['copy', address('secrets'), '/', address('plain'), '/', '--policy', 'overwrite', '--dry-run', '--patch'],
      ['sh', address('secrets'), '--dry-run', 'set', '/db', 'other'],
    ]) {
      const { out, err } = await run(args);
      expect(out + err, args.join(' ')).toMatch(/REDACTED|••••••/);
      expect(out + err, args.join(' ')).not.toContain('hunter2');
    }
    expect((await run(['export', address('plain'), '/', '--redact', '-o', '-'])).out).toContain('db-1');

    const placeholder = await run([
      'import',
      createFolder(world.home, { db: 'CHANGEME' }),
      address('secrets'),
      '/',
      '--policy',
      'overwrite',
    ]);
    expect(placeholder.err).toContain('--accept-placeholders');
    expect(await readValues()).toMatchObject({ 'secrets/db': 'hunter2' });
  }, 120_000);

  test('the file is imported only at a new path, by the commands and by the console', async () => {
    const file = join(world.home, 'shared.jsonl');
    await create({ db: 'password=hunter2' }, PRIVATE);

    const refusedFormat = await run(['export', ...at(), '--redact', '--format', 'yaml', '-o', file]);
    expect([refusedFormat.code, existsSync(file)]).toEqual([2, false]);
    const exported = await run(['export', ...at(), '--redact', '-o', file]);
    expect(exported.err).toMatch(/replace the secrets of 1 znode.*\/db.*\n.*ordinary name remains/);
    expect(readFileSync(file, 'utf8')).not.toMatch(/hunter2|deploy/);

    const location = `json://${file.replaceAll('/', '!')}/`;
    for (const args of [
      ['import', file, ...at(), '--policy', 'overwrite', '--yes'],
      ['diff', file, ...at()],
      ['sh', world.address, 'cp', '-r', '-f', location, world.root],
      ['sh', world.address, 'cp', '-f', `${location}db`, `${world.root}/db`],
      ['sh', world.address, 'diff', location, world.root],
    ]) {
      const { code, out, err } = await run(args);
      expect([code === 0, out + err], args.join(' ')).toEqual([false, expect.stringContaining('placeholders')]);
    }

    const imported = await run(['import', file, ...at('/copy')]);
    expect(imported).toMatchObject({ code: 0, err: expect.stringContaining('gets the word REDACTED') });
    expect(await readValues()).toMatchObject({ db: 'password=hunter2', 'copy/db': 'password=REDACTED' });
  }, 120_000);

  test('a copy of the imported tree replaces the real secrets only with --accept-placeholders', async () => {
    const file = join(world.home, 'placeholders.jsonl');
    const original = `${world.root}/app`;
    const imported = `${world.root}/imported`;
    await create({ app: '', 'app/db': 'password=hunter2', 'app/digest': 'app:hunter2' });
    await run(['export', ...at('/app'), '--redact', '-o', file]);
    await run(['import', file, ...at('/imported')]);

    const copy = ['copy', ...at('/imported'), ...at('/app'), '--policy', 'overwrite', '--yes'];
    for (const args of [
      copy,
      ['sh', world.address, '--yes', 'cp', '-r', '-f', imported, original],
      ['sh', world.address, '--yes', 'cp', '-f', `${imported}/db`, `${original}/db`],
      ['sh', world.address, '--yes', 'mirror', imported, original],
    ]) {
      const { code, err } = await run(args);
      expect([code, err], args.join(' ')).toEqual([2, expect.stringContaining('--accept-placeholders')]);
    }
    expect(await readValues()).toMatchObject({ 'app/db': 'password=hunter2', 'app/digest': 'app:hunter2' });

    expect((await run([...copy, '--accept-placeholders'])).code).toBe(0);
    expect(await readValues()).toMatchObject({ 'app/db': 'password=REDACTED', 'app/digest': 'REDACTED' });
  }, 120_000);

  test('the access report notes world-readable credentials of Kafka and Solr', async () => {
    await create({ config: '', 'config/users': '', 'config/users/ann': '{"config":{}}', 'security.json': '{}' });
    await create({ db: 'password=hunter2' }, PRIVATE);

    const { out } = await run(['acl', ...at()]);
    expect(out).toContain(`${world.root}/config/users/ann`);
    expect(out).toContain(`${world.root}/security.json`);
  }, 120_000);

  test('the undo of a copy may put placeholders back', async () => {
    await create({ real: 'password=hunter2', shared: 'password=REDACTED' });
    const copied = await run(['copy', ...at('/real'), ...at('/shared'), '--policy', 'overwrite', '--yes']);
    expect(copied.code, copied.err).toBe(0);

    const undone = await run(['undo', /undo ([\da-f]{8})/.exec(copied.out + copied.err)![1]!, '--yes']);
    expect(undone.code, undone.err).toBe(0);
    expect(await readValues()).toMatchObject({ shared: 'password=REDACTED' });
  }, 120_000);

  test.each(['subtree', 'ensemble'])(
    'a redacted %s seeds a local ensemble that anyone can read',
    async (scope) => {
      const file = join(world.home, `${scope}.jsonl.gz`);
      await create({ db: 'password=hunter2' }, PRIVATE);
      await run(['export', world.address, scope === 'subtree' ? world.root : '/', '--redact', '-o', file]);

      const get = `"${process.execPath}" "${CLI_PATH}" get "$ZOOKEEPER_CONNECT" ${world.root}/db`;
      const seeded = await runLauncherUntilExit(
        ['--servers', '1', '--client-port', '0', '--seed', file, '--exec', get],
        {
          env: { ZOOSCOPE_HOME: world.home },
        },
      );
      expect(seeded, seeded.err).toMatchObject({ code: 0, out: expect.stringContaining('password=REDACTED') });
      expect(seeded.err).toContain('gets the word REDACTED');
    },
    120_000,
  );
});
