/** Tries each way of selecting against each syntax. No marked setting may change without a tick on its own row. */
// @module-tag slow

import { DOMWrapper } from '@vue/test-utils';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { VIRTUAL_ROW_PX } from '#app/shared/view/components/patterns/table-rows.ts';
import { startTransfer } from '#app/tree/view/stores/paste.ts';
import { listNamedSettings } from '../support/setting-names.ts';
import { click, waitFor, waitForText } from './support/controls.ts';
import {
  checkRows,
  createSides,
  findRow,
  listNames,
  listRows,
  listSelected,
  mark,
  openComparison,
  openCopy,
  openRestore,
  showReview,
  waitForPlan,
  type Znodes,
} from './support/differences.ts';
import { stubComponents } from './support/stubs.ts';

stubComponents({
  JobItemDiff: { inheritAttrs: false, props: ['labelB'], render: ({ labelB }: { labelB?: string }) => labelB },
});

// happy-dom has no layout, so a list would render only its first rows.
const USUAL_ROW_PX = { ...VIRTUAL_ROW_PX };
beforeAll(() => void Object.assign(VIRTUAL_ROW_PX, { normal: 1, dense: 1 }));
afterAll(() => void Object.assign(VIRTUAL_ROW_PX, USUAL_ROW_PX));

const both = (toValue: (host: string, pool: number) => string) => [toValue('STAGING', 2), toValue('PROD', 1)] as const;

/** No value in /b has the word STAGING, and each one that has PROD must keep it. */
const ZNODES: Znodes = {
  shop: ['', ''],
  'shop/yaml': both((host, pool) => `db:\n  url: ${host}\npool: ${pool}\n`),
  'shop/json': both((host, pool) => `{"db": {"url": "${host}"},${' '.repeat(pool)}"pool": ${pool}}`),
  'shop/properties': both((host, pool) => `db.url=${host}\npool=${pool}\n`),
  'shop/alias': both((host) => `db: &db\n  url: ${host}\ncopy: *db\n`),
  'shop/routes': [
    'routes:\n  - {id: a, uri: STAGING}\n  - {id: b}\n',
    'routes:\n  - {id: b}\n  - {id: a, uri: PROD}\n',
  ],
  'shop/xml': both((host) => `<db><url>${host}</url></db>`),
  'shop/ini': both((host) => `[db]\nurl=${host}\n`),
  'shop/toml': both((host) => `[db]\nurl = "${host}"\n`),
  'shop/hocon': both((host) => `db {\n  url = "${host}"\n}\n`),
  'shop/host': both((host) => host),
  'shop/db': ['', ''],
  'shop/db/url': both((host) => host),
  'shop/new': ['', null],
  'shop/new/app': ['db.url=STAGING\n', null],
  'shop/old': [null, 'db.url=PROD\n'],
  'shop/timeout': ['2', '1'],
};
const marks = [
  { znode: null, key: 'db.url' },
  { znode: 'shop/routes', key: 'routes[id=a].uri' },
  { znode: '**/host', key: '*' },
];
const setup = { marks, environment: 'development' } as const;

const getList = () => new DOMWrapper(document.querySelector('.difference-table [role=listbox]'));
const clickCheckbox = (row: Element | undefined, shiftKey = false) =>
  new DOMWrapper(row?.querySelector('.check')).trigger('click', { shiftKey });

const WAYS: Record<string, () => Promise<void>> = {
  'Select all': () => click('Select all differences'),
  'Ctrl+A': () => getList().trigger('keydown', { key: 'a', code: 'KeyA', ctrlKey: true }),
  'Shift and a click': () => clickCheckbox(listRows().at(-1), true),
  'Shift and End': () => getList().trigger('keydown', { key: 'End', shiftKey: true }),
  'a click on each row, and the checkbox of each parent': async () => {
    for (const row of listRows()) await new DOMWrapper(row).trigger('click');
    await checkRows(
      ...listNames().filter((name): name is string => /(yaml|json|properties|new|timeout)$/.test(name ?? '')),
    );
  },
};

async function applyAndExpectMarksKept(read: (path: string) => string): Promise<void> {
  await waitForPlan();
  await waitForText('left out, unless you select');
  await waitForPlan();
  await click(/^Copy \d+ znodes/);
  await waitFor(() => expect(read('/b/shop/timeout')).toBe('2'));

  const names = Object.keys(ZNODES);
  expect(names.filter((name) => read(`/b/${name}`).includes('STAGING'))).toEqual([]);
  expect(names.filter((name) => ZNODES[name]?.[1]?.includes('PROD') && !read(`/b/${name}`).includes('PROD'))).toEqual(
    [],
  );
  expect(read('/b/shop/properties')).toBe('db.url=PROD\npool=2\n');
}

describe.each(Object.entries(WAYS))('%s', (_, select) => {
  test('in a comparison below the marked subtrees', async () => {
    const { read } = await openComparison(ZNODES, { ...setup, below: 'shop' });
    await click(/^Show \d+ expected/);
    await click('Copy to /b/shop');
    await select();
    await applyAndExpectMarksKept(read);
  });

  test('in the review of Copy to…', async () => {
    const { read } = await openCopy(ZNODES, setup);
    await getList().trigger('keydown', { key: 'Escape' });
    expect(listSelected()).toEqual([]);
    await select();
    await applyAndExpectMarksKept(read);
  });
});

test('a review preselects the settings beside a marked one, and no marked one', async () => {
  await applyAndExpectMarksKept((await openCopy(ZNODES, setup)).read);
});

test('a cleared znode warns of a marked setting only if its checkbox would change that', async () => {
  await openCopy({ app: ZNODES['shop/properties']!, xml: ZNODES['shop/xml']! }, setup);
  await checkRows('app');
  await waitForPlan();
  expect(listSelected()).toEqual([]);
  expect(findRow('app').text()).not.toContain('marked setting');
  await waitForText('If all its rows are selected');
  expect(findRow('xml').text()).toContain('If selected: affects a marked setting');
});

test('a znode that is one choice warns of the marked setting in it', async () => {
  const sides = await createSides({ app: ZNODES['shop/properties']! }, setup);
  const { connectionId } = sides;
  const options = { policy: 'overwrite', acl: true, ephemerals: false } as const;
  useReviewsStore().open({ work: { kind: 'move', from: sides.a, connectionId, path: '/b', ...options } });
  await showReview(sides);
  expect(listSelected()).toEqual([]);
  expect(findRow('app').text()).toContain('If selected: affects a marked setting');
});

test('Select all is no consent, even if it finds only one row', async () => {
  await openComparison({ xml: ZNODES['shop/xml']! }, setup);
  await click('Copy to /b');
  await click('Select all differences');
  await waitForText('1 marked setting is left out');
  expect(listSelected()).toEqual([]);
});

test('a tick on its own row changes a marked setting, after the footer has named it', async () => {
  const { read } = await openCopy({ app: ZNODES['shop/properties']!, xml: ZNODES['shop/xml']! }, { marks });
  await checkRows('db.url', 'xml');
  await waitForText('This changes 1 setting that is marked as expected to differ: db.url in /b/app.');
  await waitForText('This may change 1 setting that is marked as expected to differ: db.url in /b/xml.');

  await click('Copy 2 znodes');
  await waitFor(() => expect([read('/b/app'), read('/b/xml')]).toEqual([read('/a/app'), read('/a/xml')]));
});

test('a small paste between marked subtrees gets a review, in the other direction too', async () => {
  const sides = await createSides(ZNODES, setup);
  const { connectionId } = sides;
  const mappings = [{ from: '/b/shop/old', to: '/a/shop/old' }];
  await startTransfer({ kind: 'copy', connectionId, sourceConnectionId: connectionId, mappings, isDragged: false });
  await showReview(sides);
  await waitForText('db.url in /a/shop/old');
  expect([listSelected(), sides.read('/a/shop/old')]).toEqual([[], 'missing']);
});

test('a restore ignores marks', async () => {
  await openRestore({ app: ZNODES['shop/properties']! }, ({ harness, connectionId }, file) => {
    const target = { profileId: useConnectionsStore().byId.get(connectionId)?.profileId ?? '', path: '/b' };
    return harness.call('compare.changeExpected', {
      pair: [{ profileId: null, file, path: '/' }, target],
      add: marks,
      remove: [],
    });
  });
  expect(listSelected()).toEqual(['app', 'db.url', 'pool']);
});

async function copyAll(read: (path: string) => string, pool: string): Promise<void> {
  await click('Copy to /b');
  await click('Select all differences');
  await waitForPlan();
  await waitForPlan();
  await click(/^Copy \d+ (znode|setting)/);
  await waitFor(() => expect(read(pool)).toContain('new'));
}

test('every name that reads a generated setting also marks it, in each syntax and layout', async () => {
  const settings = listNamedSettings(170, 4);
  const znodes: Znodes = Object.assign({}, ...settings.map((each) => each.znodes), { zz: ['new', 'old'] });
  const { read } = await openComparison(znodes, { ...setup, marks: settings.map(({ field }) => field) });
  await copyAll(read, '/b/zz');

  const paths = Object.keys(znodes);
  expect(paths.map((path) => read(`/b/${path}`))).toEqual(
    paths.map((path) => znodes[path]![0]!.replace('STAGING', 'PROD')),
  );
});

test('a marked key or znode that only one side has is folded, and is neither added nor removed', async () => {
  const { read } = await openComparison(
    { app: ['debug=true\npool=new\n', 'ssl.enabled=true\npool=old\n'], trace: ['on', null], tls: [null, 'on'] },
    { environment: 'development' },
  );
  await mark('Mark in these znodes', 'debug', 'ssl.enabled', 'trace', 'tls');
  await waitFor(() => expect(listNames()).toEqual(['app', 'pool']));
  await waitForText('1 unexpected difference');
  await click('Show 4 expected');
  await copyAll(read, '/b/app');
  expect(['app', 'trace', 'tls'].map((name) => read(`/b/${name}`))).toEqual([
    'ssl.enabled=true\npool=new\n',
    'missing',
    'on',
  ]);
});

test('a key or a znode that was marked for its value is listed once it is missing', async () => {
  await openComparison({ app: ['db.url=a\npool=1\n', 'pool=1\nlog=on\n'], host: ['a', null] }, setup);
  expect(listNames()).toEqual(['app', 'db.url', 'log', 'host']);
});

test('the name of a list item with a marked znode needs its own tick, and its other fields do not', async () => {
  const routes = [0, 1].flatMap((index) => [
    [`routes[${index}]`, ['', '']],
    [`routes[${index}]/id`, index === 0 ? ['b', 'a'] : ['a', 'b']],
    [`routes[${index}]/order`, ['new', 'old']],
    [`routes[${index}]/uri`, ['STAGING', 'PROD']],
  ]);
  const marked = [0, 1].map((index) => ({ znode: `routes[${index}]/uri`, key: '*' }));
  const { read } = await openComparison(Object.fromEntries(routes), { ...setup, marks: marked });
  await copyAll(read, '/b/routes[1]/order');
  expect(['id', 'uri'].map((name) => read(`/b/routes[0]/${name}`))).toEqual(['a', 'PROD']);
});

test('a mark in indexed properties stores the name of its item', async () => {
  const { harness } = await openComparison({ app: both((host) => `ds[0].name=a\nds[0].uri=${host}\n`) });
  await mark('Mark in this znode', 'ds[0].uri');
  await waitForText('No unexpected differences');

  const profileId = (await harness.call('profiles.list', {}))[0]!.id;
  const pair = [
    { profileId, path: '/a' },
    { profileId, path: '/b' },
  ] as const;
  expect(await harness.call('compare.listExpected', { pair: [...pair] })).toEqual([
    { znode: 'app', key: 'ds[name=a].uri' },
  ]);
});
