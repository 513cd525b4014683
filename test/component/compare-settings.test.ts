/** Tests the rows of single settings in Compare, their review, and the keys that are expected to differ. */

import { DOMWrapper } from '@vue/test-utils';
import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import CompareView from '#app/compare/view/CompareView.vue';
import ReviewView from '#app/compare/view/review/ReviewView.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import { click, isDisabled, press, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

vi.mock('#app/values/view/editor/MonacoDiff.vue', () => ({
  __esModule: true,
  default: { inheritAttrs: false, render: () => null },
}));

/** The values of a znode in /a and in /b. */
type Znodes = Record<string, readonly [string | null, string | null]>;

const APP: Znodes = {
  app: [
    'db:\n  host: a\n  password: hunter1\ncache:\n  pool: 50\n',
    '# live\ndb:\n  host: b\n  password: hunter2\ncache:\n  pool: 5\n',
  ],
};

const listRows = (table = '.compare-table') => [...document.querySelectorAll(`${table} [role=option]`)];
const getName = (row: Element) => row.querySelector('.part, .node-name')?.textContent;
const listNames = (): (string | undefined)[] => listRows().map(getName);

async function checkRows(...names: string[]): Promise<void> {
  for (const name of names) await new DOMWrapper(listRows().find((row) => getName(row) === name)).trigger('click');
}

async function mark(item: string, ...names: string[]): Promise<void> {
  await checkRows(...names);
  await press('Expected to differ', 'Enter');
  const findItem = () =>
    [...document.querySelectorAll('[role=menuitem]')].find((each) => each.textContent.includes(item));
  await waitFor(() => expect(findItem()).toBeDefined());
  await new DOMWrapper(findItem()).trigger('click');
}

async function openComparison(znodes: Znodes, isSourcePrivate = false) {
  const { harness, connectionId, show, readAcl, logIn } = await openWindow({
    environment: 'production',
    readOnly: false,
  });
  const { ensemble } = harness;
  const sourceAcl = isSourcePrivate ? [parseAcl(`${await logIn('ann')}:cdrwa`) as Acl] : undefined;
  for (const root of ['/a', '/b']) ensemble.put(root);
  for (const [name, [a, b]] of Object.entries(znodes)) {
    if (a !== null) ensemble.put(`/a/${name}`, a, sourceAcl);
    if (b !== null) ensemble.put(`/b/${name}`, b);
  }

  const side = (path: string) => ({ kind: 'live', connectionId, path }) as const;
  const work = { kind: 'compare', a: side('/a'), b: side('/b'), acl: true, ephemerals: false } as const;
  const { jobId } = await useJobsStore().startReadJob(work, false);
  const reviews = useReviewsStore();
  await show(() =>
    h('div', [
      h(CompareView, { connectionId, subject: jobId }),
      [...reviews.bySubject].map(([subject, request]) => h(ReviewView, { subject, request })),
    ]),
  );
  await waitFor(() => expect(listRows()).not.toEqual([]));

  const read = (path: string): string => new TextDecoder().decode(ensemble.node(path).data ?? undefined);
  return { harness, ensemble, read, readAcl };
}

test('each setting has a row with its masks, and copying one on production changes nothing else', async () => {
  const { read } = await openComparison(APP);
  expect(listNames()).toEqual(['app', 'db.host', 'db.password', 'cache.pool', 'Layout']);
  await waitForText('4 differences');
  expect(listRows()[2]?.textContent).toContain('Secret differs');
  expect(document.querySelector('.compare-table')?.innerHTML).not.toContain('hunter');

  await checkRows('cache.pool');
  await click('Copy to /b…');
  await waitForText('Change 1 setting');
  await click('Copy 1 znode');
  await waitFor(() => expect(read('/b/app')).toBe(APP['app']![1]!.replace('pool: 5', 'pool: 50')));
});

test.each([
  [['ssl.store', 'ssl.type'], '/b', 'Remove 2 settings'],
  [['port', 'ssl.type'], '/b', 'Remove 1 setting and change 1'],
  [['port', 'ssl.type'], '/a', 'Change 2 settings'],
])('the review of %j to %s says: %s', async (keys, target, effect) => {
  await openComparison({ app: ['port=80\n', 'port=443\nssl.store=a.p12\nssl.type=PKCS12\n'] });
  await checkRows(...keys);
  await click(`Copy to ${target}…`);
  await waitForText(effect);
});

test('formatting is copied only with every setting, as the whole value', async () => {
  await openComparison(APP);
  await checkRows('Layout');
  await waitForText('4 selected');
  await checkRows('db.host');
  await waitForText('2 selected');

  await checkRows('app');
  await click('Copy to /b…');
  await waitForText('Overwrite the data');
  expect(await isDisabled('Copy 1 znode')).toBe(true);
});

test('a write of another client after the review stops the whole transaction', async () => {
  const { ensemble, read } = await openComparison({ ...APP, flags: ['{"beta": true}', '{"beta": false}'] });
  await checkRows('cache.pool', 'beta');
  await click('Copy to /b…');
  await waitForText('Atomic');

  ensemble.put('/b/flags', '{"beta": false, "new": 1}');
  await click('Copy 2 znodes');
  await waitForText('Skip it: changed after the preview');
  expect([read('/b/app'), read('/b/flags')]).toEqual([APP['app']![1], '{"beta": false, "new": 1}']);
});

test('a setting is not copied into a value that can no longer be parsed', async () => {
  const { ensemble } = await openComparison(APP);
  await checkRows('cache.pool');
  ensemble.put('/b/app', '{broken');
  await click('Copy to /b…');
  await waitForText('Skip it: the values can no longer be compared by setting');
});

test('a setting does not take the ACL along, and one of a private znode is not preselected', async () => {
  const { read, readAcl } = await openComparison(APP, true);
  expect(listNames().at(-1)).toBe('Attributes');
  await checkRows('cache.pool');
  await click('Copy to /b…');
  await waitForText('If selected: may expose a private value');

  await new DOMWrapper(listRows('.review-table')[0]?.querySelector('.check')).trigger('click');
  await waitForText('Change 1 setting');
  document
    .querySelectorAll<HTMLInputElement>('.consent input')
    .forEach((input) => void new DOMWrapper(input).setValue('b'));
  await click('Copy 1 znode');
  await waitFor(() => expect(read('/b/app')).toContain('pool: 50'));
  expect(readAcl('/b/app')).toEqual(['world:anyone:cdrwa']);
});

test('expected rows are folded and left out of Select all, but a missing key is not expected', async () => {
  const { read } = await openComparison({ ...APP, new: ['db.host=a\nport=1\n', 'port=1\nlog=on\n'] });
  await mark('Mark in all znodes', 'db.host', 'db.password');
  await waitForText('3 unexpected differences');
  expect(listNames()).toEqual(['app', 'cache.pool', 'new', 'db.host', 'log']);

  await click(/^Show \d expected/);
  await waitFor(() => expect(listNames()).toContain('db.password'));
  await click('Select all differences');
  await waitForText('3 selected');
  await click('Copy to /b…');
  await click('Copy 2 znodes');
  await waitFor(() => expect(read('/b/new')).toBe('db.host=a\nport=1\n'));
  expect(read('/b/app')).toBe(APP['app']![1]!.replace('pool: 5', 'pool: 50'));
});

test('a pair with only expected differences says so, and its marks hold no value and can be removed', async () => {
  const tokens = ['{"tokens": {"hunter": "ann"}}', '{"tokens": {"hunter": "bob"}}'] as const;
  const { harness } = await openComparison({ host: ['db-1', 'db-2'], users: tokens });
  const spy = vi.spyOn(harness.dispatcher, 'call');
  await mark('Mark in these znodes', 'host', 'tokens.••••••');
  await waitForText('No unexpected differences');
  expect(spy.mock.calls.find(([, name]) => name === 'compare.changeExpected')?.[2]).toMatchObject({
    add: [
      { znode: 'host', key: '*' },
      { znode: 'users', key: 'tokens.*' },
    ],
  });

  await click('Show 2 expected');
  await waitFor(() => expect(listNames()).toContain('host'));
  await mark('Remove mark', 'host');
  await waitForText('1 unexpected difference');
});

test('a znode whose whole value is masked shows no keys', async () => {
  await openComparison({ credentials: ['{"ann": "one"}', '{"ann": "two"}'] });
  expect(listNames()).toEqual(['credentials']);
});

test('Select all leaves out a value that may hold an expected key, but not a plain one', async () => {
  const withAlias = (host: string) => `db: &db\n  host: ${host}\ncopy: *db\n`;
  const broken = ['db:\n\thost: [a\n', 'db:\n  host: b\n'] as const;
  await openComparison({ ...APP, broken, shared: [withAlias('a'), withAlias('b')], timeout: ['1', '2'] });
  await waitForText('Data (has YAML aliases)');
  await mark('Mark in all znodes', 'db.host', 'db.password');
  await waitForText('4 unexpected differences');

  await click('Select all differences');
  const selected = listRows().filter((row) => row.getAttribute('aria-selected') === 'true');
  expect(selected.map(getName)).toEqual(['app', 'cache.pool', 'timeout']);
});

test('the rows and the diff mask the whole password of a znode named *.properties', async () => {
  await openComparison({ 'app.properties': ['password: a #hunter1\nhost: a\n', 'password: a #hunter2\nhost: a\n'] });
  await waitForText('password: ••••••');
  expect(document.body.textContent).not.toContain('hunter');
});
