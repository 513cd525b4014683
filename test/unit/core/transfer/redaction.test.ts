/** Tests redacted exports, and the rule that a placeholder never replaces a real value. */

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { HazardKind } from '#core/model/hazards.ts';
import { CONFLICT_POLICIES, type JobSpec } from '#core/transfer/api.ts';
import { createSecretPathTest } from '#features/lenses/service/secret-patterns.ts';
import { createApp, PRIVATE } from './config-app.ts';
import {
  createExportFileSubtreeRef,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

type App = ReturnType<typeof createApp>;
const redaction = { isSecretZnode: await createSecretPathTest(undefined) };
const createShop = () => createApp(Object.entries({ db: 'user=app\npassword=hunter2\n', port: '80' }));

async function exportRedacted(app: App, spec: Partial<Extract<JobSpec, { kind: 'export' }>> = {}) {
  const to = new MemoryExportFile();
  const run = await runTransferJob({ kind: 'export', from: app.at(), to, redaction, ...spec });
  return { ...run, text: decodeUtf8(to.bytes), file: createExportFileSubtreeRef(to) };
}

describe('a redacted export', () => {
  test('has no secret and no ACL, and lists what it changed', async () => {
    const app = createShop();
    app.ensemble.put('/app/blob', Uint8Array.of(1, 2, 200, 0, 3), PRIVATE);
    app.ensemble.put('/app/security.json', '{"solr":"hunter2"}');
    const { end, items, text } = await exportRedacted(app);

    expect(text).toMatch(/^\{"format":"zooscope-export","version":3,/);
    expect(text).not.toMatch(/hunter2|alice/);
    expect(end.cautions).toEqual([]);
    expect(end.warnings).toEqual([
      { kind: 'secretReplaced', count: 2, paths: ['/app/db', '/app/security.json'] },
      { kind: 'valueEmptied', count: 1, paths: ['/app/blob'] },
      { kind: 'secretsMayRemain', count: 1, paths: ['/app'] },
    ]);
    expect(items.map(({ path }) => path)).toEqual(['blob', 'db', 'security.json']);
  });

  test('numbers the secrets in names, so that siblings stay distinct and keep their children', async () => {
    const toName = (password: string) => encodeURIComponent(`dubbo://h:1/S?password=${password}&side=provider`);
    const names = Array.from({ length: 12 }, (_, index) => toName(`hunter${index + 10}`));
    const nested = encodeURIComponent(`dubbo://h:1/S?refer=${encodeURIComponent('a=1&token=hunter2')}`);
    const plain = encodeURIComponent('dubbo://h:1/S?port=1');
    const app = createApp([
      ...[...names, nested, plain, 'z'].map((name) => [name, ''] as const),
      [`${names[0]}/child`, ''],
    ]);

    const { text, file } = await exportRedacted(app);
    expect(text).not.toContain('hunter');
    expect((await app.import(file, { to: app.at('/copy') })).end.failure).toBeNull();

    const paths = Object.keys(app.read('/copy'));
    expect(paths).toHaveLength(16);
    expect(paths).toEqual(expect.arrayContaining([`${toName('REDACTED-1')}/child`, toName('REDACTED-12'), plain]));
  });

  test('refuses another format', async () => {
    const { end, text } = await exportRedacted(createShop(), { format: 'dir' });
    expect([end.failure?.code, text]).toEqual(['BadOptions', '']);
  });
});

describe('a placeholder never replaces a real value', () => {
  test.each([
    ...CONFLICT_POLICIES.map((policy) => ({ policy })),
    { review: 'list' as const },
    { only: [{ path: 'db', below: true }] },
    { mappings: [{ from: 'port', to: 'db' }] },
  ])('an import with %j into an existing path is refused', async (spec) => {
    const app = createShop();
    const before = app.read();
    const { end } = await app.import((await exportRedacted(app)).file, spec);
    expect(end.failure?.message).toMatch(/^\/app(\/db)? exists, and the export has placeholders/);
    expect(app.read()).toEqual(before);
  });

  test('a comparison is refused, on either side', async () => {
    const app = createShop();
    const { file } = await exportRedacted(app);
    for (const sides of [
      { a: file, b: app.at() },
      { a: app.at(), b: file },
    ])
      expect((await runTransferJob({ kind: 'compare', ...sides })).end.failure?.code).toBe('BadOptions');
  });

  test('a selection may be imported beside existing znodes', async () => {
    const app = createShop();
    await app.import((await exportRedacted(app)).file, { mappings: [{ from: 'db', to: 'db2' }] });
    expect(app.read()).toMatchObject({ db: expect.stringContaining('hunter2'), db2: 'user=app\npassword=REDACTED\n' });
  });

  test(
    'a resumed import completes its own target, but keeps what another client has created there',
    { tags: 'slow' },
    async () => {
      const app = createApp(Array.from({ length: 1_200 }, (_, index) => [`n${1_000 + index}`, 'password=a']));
      const spec = app.toImport((await exportRedacted(app)).file, { to: app.at('/copy'), removeExtra: true });
      const log = new MemoryAppendLog();
      const { job } = startTransferJob(spec, { nodesPerSecondMax: 2_000 }, { log });
      app.ensemble.after = () => void (app.ensemble.nodes.size > 1_500 && job.cancel());
      expect((await job.run()).state).toBe('cancelled');

      for (const name of ['n2199', 'other']) app.ensemble.put(`/copy/${name}`, 'password=real');
      expect((await runTransferJob(spec, {}, { log })).end).toMatchObject({ state: 'done', failure: null });
      expect(app.read('/copy')).toMatchObject({
        n2198: 'password=REDACTED',
        n2199: 'password=real',
        other: 'password=real',
      });
    },
  );

  describe('in a copy of an imported tree', () => {
    const copy = (source: string | Uint8Array, target: string | Uint8Array, accepts: HazardKind[] = []) => {
      const app = createApp(Object.entries({ from: '', 'from/db': source, to: '', 'to/db': target }));
      const spec = app.toImport(app.at('/app/from'), { to: app.at('/app/to') });
      return runTransferJob(spec, { accepts }).then(({ end }) => ({ end, text: app.read()['to/db'] }));
    };

    test.each([
      ['user=app\npassword=REDACTED\n', 'user=app\npassword=app\n'],
      ['REDACTED', 'a value that a sibling has marked'],
      ['a.password=one\nb.password=REDACTED\n', 'a.password=one\nb.password=one\n'],
      ['a.password=two\nb.password=REDACTED\n', 'a.password=REDACTED\nb.password=one\n'],
      [gzipSync('{"token":"REDACTED"}'), '{"token":"one"}'],
    ])('%j over %j is refused, unless that is accepted', async (source, target) => {
      expect(await copy(source, target)).toMatchObject({
        end: { failure: { message: expect.stringContaining('--accept-placeholders') } },
        text: target,
      });
      expect((await copy(source, target, ['replacesSecret'])).text).not.toBe(target);
    });

    test.each([
      ['port=2\npassword=REDACTED\n', 'port=1\npassword=REDACTED\n'],
      ['password=two\n', 'password=REDACTED\n'],
      ['password=one\nlog.mask=REDACTED\n', 'password=one\nlog.mask=***\n'],
      ['password=two\nlog.mask=REDACTED\n', 'password=one\nlog.mask=REDACTED\n'],
      ['REDACTED', ''],
    ])('%j over %j replaces no secret with a placeholder, and is written', async (source, target) => {
      expect(await copy(source, target)).toMatchObject({ end: { failure: null }, text: source });
    });
  });

  test('the stored sample is imported at a new path, with a warning', async () => {
    const app = createShop();
    const sample = readFileSync(new URL('../../../vectors/stored/00b7a7b4/redacted.jsonl', import.meta.url));
    const { end } = await app.import(createExportFileSubtreeRef(new MemoryExportFile(sample)), { to: app.at('/copy') });
    expect(end.warnings).toEqual([{ kind: 'placeholders', count: 1, paths: ['/copy'] }]);
    expect(app.read('/copy')).toEqual({ db: 'user=app\npassword=REDACTED\n' });
  });
});
