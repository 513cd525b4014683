import { expect, test } from 'vitest';
import '#features/transfer/view/TransferDialog.vue';
import { click, fill, findControl, selectOption, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('the export form keeps its values if an exclusion is misspelled', async () => {
  const { harness, connectionId, create, showDialog } = await openWindow();
  for (const path of ['/app', '/app/secrets']) create(path, 'world:anyone:cdrwa');
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/app' });
  await fill(/^File/, '/exports/app.jsonl');
  await fill('Exclude', 'app/secrets');
  await click('Export');
  await waitForText('nearly matches /secrets');
  expect((await findControl('Exclude')).element.value).toBe('app/secrets');
  expect(await harness.call('jobs.list', {})).toEqual([]);
});

test.for(['web', 'electron'] as const)('only a browser says whose machine has the file (%s)', async (host) => {
  const { connectionId, showDialog } = await openWindow({}, { host });
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/' });
  await findControl(/^File/);
  expect(document.body.textContent.includes('the machine that runs Zooscope')).toBe(host === 'web');
});

test('the export form stays open if the file exists, also with a rate limit', async () => {
  const { harness, connectionId, showDialog } = await openWindow();
  harness.transfer.files.contents.set('/exports/app.jsonl', Uint8Array.of(1));
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/', initial: { rate: '1000' } });
  await fill(/^File/, '/exports/app.jsonl');
  await click('Export');
  await waitForText('/exports/app.jsonl already exists');
  expect(await harness.call('jobs.list', {})).toEqual([]);

  await click('Overwrite existing file');
  await click('Export');
  await waitFor(async () =>
    expect(await harness.call('jobs.list', {})).toMatchObject([{ work: { overwriteFile: true } }]),
  );
});

test('the export form offers the format that the file extension suggests', async () => {
  const { connectionId, showDialog } = await openWindow();
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/' });

  for (const [file, format] of [
    ['/exports/named.yml', 'YAML configuration'],
    ['/exports/named.properties.gz', 'Properties configuration'],
    ['/exports/named.jsonl', 'JSON Lines (full)'],
  ] as const) {
    await fill(/^File/, file);
    await click(`Use ${format}`);
    await waitFor(async () => expect((await findControl('Format')).text()).toContain(format));
    expect((await findControl(/^File/)).element.value).toBe(file);
    expect(document.body.textContent).not.toContain('suggests another format');
  }
});

test('the default name says whether the export is redacted, and an entered name stays', async () => {
  const { harness, connectionId, showDialog } = await openWindow();
  const expectFile = (name: RegExp) =>
    waitFor(async () => expect((await findControl(/^File/)).element.value).toMatch(name));
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/' });
  await expectFile(/\d\.jsonl\.gz$/);

  await selectOption('Compression', 'None');
  await click('Without secrets');
  await expectFile(/\d-redacted\.jsonl$/);
  await click('Without secrets');
  await expectFile(/\d\.jsonl$/);

  await fill(/^File/, '/exports/mine.jsonl');
  await click('Without secrets');
  await click('Export');
  await waitFor(async () =>
    expect(await harness.call('jobs.list', {})).toMatchObject([
      { work: { file: '/exports/mine.jsonl', redact: true } },
    ]),
  );
});
