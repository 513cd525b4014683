/** Tests the rows of single settings in Compare, their review, and the keys that are expected to differ. */

import { expect, test, vi } from 'vitest';
import { useLensesStore } from '#features/lenses/view/store.ts';
import { click, fill, isDisabled, waitFor, waitForText } from './support/controls.ts';
import {
  checkRows,
  findRow,
  listNames,
  listRows,
  listSelected,
  mark,
  openComparison,
  openRestore,
  waitForPlan,
  type Znodes,
} from './support/differences.ts';

const APP: Znodes = {
  app: [
    'db:\n  host: a\n  password: hunter1\ncache:\n  pool: 50\n',
    '# live\ndb:\n  host: b\n  password: hunter2\ncache:\n  pool: 5\n',
  ],
};

test('each setting has a row with its masks, and three clicks copy one on production, and nothing else', async () => {
  const { read } = await openComparison(APP);
  expect(listNames()).toEqual(['app', 'db.host', 'db.password', 'cache.pool', 'Layout']);
  await waitForText('4 differences');
  expect(listRows()[2]?.textContent).toContain('Secret differs');
  expect(document.querySelector('.compare-table')?.innerHTML).not.toContain('hunter');

  await click('Copy to /b');
  await checkRows('cache.pool');
  await waitForText('Change 1 setting');
  await click('Copy 1 znode');
  await waitFor(() => expect(read('/b/app')).toBe(APP['app']![1]!.replace('pool: 5', 'pool: 50')));
});

test('a click on a row selects nothing, no direction is preselected, and another one clears the ticks', async () => {
  await openComparison(APP);
  await findRow('db.host').trigger('click');
  await checkRows('cache.pool');
  await waitForText('Choose a direction');
  expect(await isDisabled('Copy 0 znodes')).toBe(true);

  await click('Copy to /b');
  expect(listSelected()).toEqual(['cache.pool']);
  await click('Copy to /a');
  expect(listSelected()).toEqual([]);
});

test('a selection survives the filters, and the button counts its hidden rows and deletions', async () => {
  const plain = Object.fromEntries(['c', 'd', 'e'].map((name) => [name, ['1', '2'] as const]));
  const { ensemble, read } = await openComparison({ ...APP, ...plain, old: [null, 'x'] });
  await click('Copy to /b');
  await checkRows('cache.pool', 'old');
  await fill('Filter by path or key', 'host');
  await click('Different (7)');
  await click('Select all differences');

  await fill(/to confirm/, 'b');
  const label = 'Copy 1 znode and delete 1 znode (2 hidden rows)';
  await click(label);
  // The fake server cannot count a subtree, so any deletion looks large.
  await waitForText('Delete most of the target?');
  await click(label);
  await waitFor(() =>
    expect(read('/b/app')).toBe(APP['app']![1]!.replace('5\n', '50\n').replace('host: b', 'host: a')),
  );
  expect([read('/b/c'), ensemble.nodes.has('/b/old')]).toEqual(['2', false]);
});

test.each([
  [['ssl.store', 'ssl.type'], '/b', 'Remove 2 settings'],
  [['port', 'ssl.type'], '/b', 'Remove 1 setting and change 1'],
  [['port', 'ssl.type'], '/a', 'Change 2 settings'],
])('the plan of %j to %s says: %s', async (keys, target, effect) => {
  await openComparison({ app: ['port=80\n', 'port=443\nssl.store=a.p12\nssl.type=PKCS12\n'] });
  await click(`Copy to ${target}`);
  await checkRows(...keys);
  await waitForText(effect);
});

test('formatting is copied only with every setting, as the whole value', async () => {
  await openComparison(APP);
  await click('Copy to /b');
  await checkRows('Layout');
  expect(listSelected()).toEqual(listNames());
  await checkRows('db.host');
  expect(listSelected()).toEqual(['db.password', 'cache.pool']);

  await checkRows('app');
  await waitForText('Overwrite the data');
});

test('a write of another client after the plan stops the whole transaction, and Write anyway keeps its setting', async () => {
  const { ensemble, read } = await openComparison({ ...APP, flags: ['{"beta": true}', '{"beta": false}'] });
  await click('Copy to /b');
  await checkRows('cache.pool', 'beta');
  await waitForText('Atomic');

  ensemble.put('/b/flags', '{"beta": false, "new": 1}');
  await click('Copy 2 znodes');
  await waitForText('Nothing was written, because 1 selected znode has changed in the target: /b/flags.');
  expect(listSelected()).toEqual(['cache.pool', 'flags', 'beta']);
  expect([read('/b/app'), read('/b/flags')]).toEqual([APP['app']![1], '{"beta": false, "new": 1}']);

  ensemble.put('/b/app', read('/b/app').replace('host: b', 'host: c'));
  await click('Write anyway');
  await waitFor(() => expect(read('/b/flags')).toBe('{"beta": true, "new": 1}'));
  expect(read('/b/app')).toBe(APP['app']![1]!.replace('host: b', 'host: c').replace('pool: 5', 'pool: 50'));
});

test.each([
  ['/a/app', 'since its row was listed'],
  ['/b/app', 'in the target'],
])('a row is not copied if %s has changed since it was shown', async (path, where) => {
  const { ensemble, read } = await openComparison(APP);
  ensemble.put(path, read(path).replace('pool: 5', 'pool: 7'));
  await click('Copy to /b');
  await checkRows('cache.pool');
  await waitForText(`1 selected znode has changed ${where}: /b/app`);
  expect(document.body.textContent.includes('Write anyway')).toBe(path === '/b/app');
  expect(await isDisabled('Copy 1 znode')).toBe(true);

  await click('Compare again');
  await waitFor(() => expect(findRow('cache.pool').text()).toContain('7'));
  expect(listSelected()).toEqual([]);
});

test('a setting is not copied into a value that can no longer be parsed', async () => {
  const { ensemble } = await openComparison(APP);
  ensemble.put('/b/app', '{broken');
  await click('Copy to /b');
  await checkRows('cache.pool');
  await waitForText('Skip it: the values can no longer be compared by setting');
});

test('a setting does not take the ACL along, and one of a private znode warns', async () => {
  const { read, readAcl } = await openComparison(APP, { isSourcePrivate: true });
  await click('1 znode differs in its ACL');
  expect(listNames().at(-1)).toBe('Attributes');
  await click('Copy to /b');
  await checkRows('cache.pool');
  await waitForText('may get a private value');

  await click('Copy 1 znode');
  await waitFor(() => expect(read('/b/app')).toContain('pool: 50'));
  expect(readAcl('/b/app')).toEqual(['world:anyone:cdrwa']);
});

test('expected rows are folded. A missing key is still shown, but Select all leaves it out too', async () => {
  const { read } = await openComparison({ ...APP, new: ['db.host=a\nport=1\n', 'port=1\nlog=on\n'] });
  await mark('Mark in all znodes', 'db.host', 'db.password');
  await waitForText('3 unexpected differences');
  expect(listNames()).toEqual(['app', 'cache.pool', 'new', 'db.host', 'log']);

  await click(/^Show \d expected/);
  await waitFor(() => expect(listNames()).toContain('db.password'));
  await click('Copy to /b');
  await click('Select all differences');
  await waitForText('1 marked setting is left out, unless you select its own row: db.host in /b/new.');
  await click('Copy 2 znodes');
  await waitFor(() => expect(read('/b/new')).toBe('port=1\n'));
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

test('Mark in all znodes marks the plain znodes of that name', async () => {
  const differing = ['1', '2'] as const;
  await openComparison({ host: differing, shop: ['', ''], 'shop/host': differing, 'shop/port': differing });
  await mark('Mark in all znodes', 'host');
  await waitFor(() => expect(listNames()).toEqual(['shop/port']));
});

test('a znode whose whole value is masked shows no keys', async () => {
  await openComparison({ credentials: ['{"ann": "one"}', '{"ann": "two"}'] });
  expect(listNames()).toEqual(['credentials']);
});

test('a value that a lens calls secret shows no settings, and is selected whole', async () => {
  await openRestore(APP, () => void vi.spyOn(useLensesStore(), 'isSecret').mockReturnValue(true));
  expect(listNames()).toEqual(['app']);
  expect(listSelected()).toEqual(['app']);
});

test('the rows mask the whole password of a znode named *.properties', async () => {
  await openComparison({ 'app.properties': ['password: a #hunter1\nhost: a\n', 'password: a #hunter2\nhost: a\n'] });
  await waitForText('Show changed secrets');
  expect(document.body.textContent).not.toContain('hunter');
});

test('a restore puts back one setting, and keeps a later change beside it', async () => {
  const { read } = await openRestore({ app: ['pool=5\nlog=info\n', 'pool=50\nlog=debug\n'], flag: ['on', 'off'] });
  expect(listSelected()).toEqual(['app', 'pool', 'log', 'flag']);
  expect(findRow('pool').text()).toMatch(/50.*5/);

  await checkRows('log');
  await waitForPlan();
  await click('Refresh');
  await waitForPlan();
  expect(listSelected()).toEqual(['pool', 'flag']);
  await click('Restore 2 znodes');
  await waitFor(() => expect([read('/b/app'), read('/b/flag')]).toEqual(['pool=5\nlog=debug\n', 'on']));
});
