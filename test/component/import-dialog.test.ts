import { expect, test } from 'vitest';
import { defineComponent, h } from 'vue';
import '#features/transfer/view/TransferDialog.vue';
import { useReviewApply } from '#app/compare/view/review/use-review-apply.ts';
import { useReviewPreview } from '#app/compare/view/review/use-review-preview.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { ORDINARY_VALUES } from '../support/ordinary-values.ts';
import { click, fill, findControl, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const FILE = '/exports/application.yml';
const TEXT = 'db.port: 1\n---\nspring.config.activate.on-profile: prod\ndb:\n  port: 2\n';

test('a configuration file with a profile needs a document, which another file does not inherit', async () => {
  const { harness, connectionId, create, showDialog } = await openWindow();
  create('/app', 'world:anyone:cdrwa');
  for (const file of [FILE, '/exports/other.yml']) harness.transfer.files.contents.set(file, encodeUtf8(TEXT));
  await showDialog({ kind: 'transfer', what: 'import', connectionId, path: '/app' });
  await fill(/^File/, FILE);
  await findControl('Document');
  expect(await isDisabled('Preview')).toBe(true);
  await selectOption('Document', '2: line 3, profile prod');
  expect([await isDisabled('Preview'), (await findControl('Path')).element.value]).toEqual([false, '/app']);
  await fill('Path', '/app,prod');
  await waitForText('Import as /app,prod');
  expect(document.body.textContent).not.toContain('Original path');
  await fill(/^File/, '/exports/other.yml');
  await waitForText('Choose a document');
  expect(await isDisabled('Preview')).toBe(true);
});

test('a .json configuration file gets its format, which a .json export does not inherit', async () => {
  const { harness, connectionId, showDialog } = await openWindow();
  harness.transfer.files.contents.set('/exports/app.json', encodeUtf8(ORDINARY_VALUES['/config/orders/app.json']));
  harness.transfer.files.contents.set('/exports/dump.json', encodeUtf8('{"/app": {"content": "MQ==", "acls": []}}'));
  await showDialog({ kind: 'transfer', what: 'import', connectionId, path: '/' });
  for (const [file, format] of [
    ['app.json', /^JSON configuration/],
    ['dump.json', /export/i],
  ] as const) {
    await fill(/^File/, `/exports/${file}`);
    await waitFor(async () => expect((await findControl('Format')).text()).toMatch(format));
    await waitFor(async () => expect(await isDisabled('Preview')).toBe(false));
  }
  await waitForText('zk_shell');
});

test("the review of a profile's document selects no deletion, and asks before it deletes most of the target", async () => {
  const { harness, connectionId, create, show } = await openWindow();
  for (const path of ['/app', '/app/db', '/app/db/port', '/app/a', '/app/b', '/app/c'])
    create(path, 'world:anyone:cdrwa');
  harness.transfer.files.contents.set(FILE, encodeUtf8(TEXT));
  const reviews = useReviewsStore();
  let review: { state: ReturnType<typeof useReviewPreview>; applying: ReturnType<typeof useReviewApply> } | undefined;
  const Review = defineComponent(() => {
    const request = [...reviews.bySubject.values()][0]!;
    const state = useReviewPreview(() => request.work);
    review = { state, applying: useReviewApply({ ...state, request: () => request, onStarted: () => undefined }) };
    return () => null;
  });
  await show(() => h('div', reviews.bySubject.size > 0 ? [h(Review)] : []));
  useDialogsStore().open({ kind: 'transfer', what: 'import', connectionId, path: '/app' });
  await fill(/^File/, FILE);
  await selectOption('Format', 'YAML configuration');
  await selectOption('Document', '2: line 3, profile prod');
  await click('Preview');
  await waitFor(() => expect(review?.applying.counts.value).toMatchObject({ writes: 2, deletions: 0 }));
  const { state, applying } = review!;
  state.list.ticks.value = { ids: new Set(['a', 'b', 'c']), own: new Set() };
  await applying.apply();
  expect([applying.isConfirming.value, applying.deletion.value]).toEqual([true, { deleted: 3, total: 5 }]);
});

test('a comparison with a configuration file shows the key of a znode with a dotted name', async () => {
  const { harness, connectionId, create, showDialog } = await openWindow();
  for (const path of ['/app', '/app/db.port']) create(path, 'world:anyone:cdrwa');
  harness.transfer.files.contents.set(FILE, encodeUtf8(TEXT));
  await showDialog({ kind: 'transfer', what: 'compare', connectionId, path: '/app' });
  await selectOption('Compare with', 'File');
  await fill(/^File/, FILE);
  await selectOption('Format', 'YAML configuration');
  await selectOption('Document', '2: line 3, profile prod');
  await click('Compare');
  await waitFor(() => expect(useJobsStore().list).toMatchObject([{ state: 'done', counts: { change: 1 } }]));
  const { b } = await harness.call('jobs.difference', { jobId: useJobsStore().list[0]!.jobId, path: 'db.port' });
  expect(b?.data && decodeUtf8(b.data)).toBe('2');
});

test('the review of a configuration file does not preselect plain text on the path of a custom format', async () => {
  const { harness, connectionId, create, show } = await openWindow({}, { host: 'electron' });
  create('/app', 'world:anyone:cdrwa');
  const format = { id: null, profileId: null, name: 'Vault', decoder: 'cat', encoder: 'cat', paths: ['/app/secret'] };
  await useCustomFormatsStore().save(format);
  harness.transfer.files.contents.set(FILE, encodeUtf8('port: 1\nsecret: plain\n'));
  const reviews = useReviewsStore();
  let state: ReturnType<typeof useReviewPreview> | undefined;
  const Review = defineComponent(() => {
    const [request] = reviews.bySubject.values();
    state = useReviewPreview(() => request!.work);
    return () => null;
  });
  await show(() => h('div', reviews.bySubject.size > 0 ? [h(Review)] : []));
  useDialogsStore().open({ kind: 'transfer', what: 'import', connectionId, path: '/app' });
  await fill(/^File/, FILE);
  await findControl('New keys');
  await click('Preview');
  await waitFor(() => expect(state?.listing.value?.job).toMatchObject({ state: 'done', counts: { create: 2 } }));
  expect([...state!.selected.value]).toEqual(['port']);
});

test('an inferred format does not apply to the next file', async () => {
  const { harness, connectionId, showDialog } = await openWindow();
  for (const file of [FILE, `${FILE}.old`]) harness.transfer.files.contents.set(file, encodeUtf8('db:\n  port: 1\n'));
  await showDialog({ kind: 'transfer', what: 'import', connectionId, path: '/' });
  await fill(/^File/, FILE);
  await waitForText('otherwise db/port');
  await fill(/^File/, `${FILE}.old`);
  await waitForText('choose yaml as the Format');
});
