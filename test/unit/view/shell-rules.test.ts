import { describe, expect, test, vi } from 'vitest';
import { PROFILE_DEFAULTS, type Profile } from '../../../src/app/contract/connections.ts';
import {
  canGo,
  closeOthers,
  closeTab,
  goInHistory,
  HISTORY_MAX,
  keepTab,
  markDirty,
  neighbour,
  NO_TABS,
  openTab,
  type TabSet,
} from '../../../src/app/view/base/tab-set.ts';
import { draftOfForm, formOf, newAuth, problemsOf } from '../../../src/app/view/components/connection/draft-form.ts';
import { groupProfiles, matchesSearch } from '../../../src/app/view/components/start/profile-groups.ts';
import { areBehind } from '../../../src/app/view/components/workbench/left-behind.ts';
import { DEFAULT_LAYOUT, loadLayout, saveLayout } from '../../../src/app/view/stores/layout.ts';
import './load-features.ts';

const paths = (set: TabSet): string[] =>
  set.tabs.map(({ path, preview, dirty }) => `${path}${preview ? '~' : ''}${dirty ? '*' : ''}`);
const opened = (...steps: readonly [string, boolean][]): TabSet =>
  steps.reduce((set, [path, keep]) => openTab(set, path, keep), NO_TABS);

describe('open tabs', () => {
  test('a preview gives way to the next one, in its place', () => {
    expect(paths(opened(['/a', true], ['/b', false], ['/c', false]))).toEqual(['/a', '/c~']);
    expect(paths(opened(['/a', false], ['/a', true], ['/b', false]))).toEqual(['/a', '/b~']);
  });

  test('a new tab stands right of the active one', () => {
    const set = openTab(opened(['/a', true], ['/b', true]), '/a', false);
    expect(paths(openTab(set, '/c', true))).toEqual(['/a', '/c', '/b']);
  });

  test('an edited preview stays', () => {
    const set = markDirty(opened(['/a', false]), '/a', true);
    expect(paths(openTab(set, '/b', false))).toEqual(['/a*', '/b~']);
  });

  test('closing the active tab shows its right neighbour, else its left one', () => {
    const set = opened(['/a', true], ['/b', true], ['/c', true]);
    expect(closeTab(openTab(set, '/b', false), '/b').active).toBe('/c');
    expect(closeTab(set, '/c').active).toBe('/b');
    expect(closeTab(opened(['/a', true]), '/a').active).toBeNull();
  });

  test('closing the others spares what is not saved', () => {
    const set = markDirty(opened(['/a', true], ['/b', true], ['/c', true]), '/a', true);
    expect(paths(closeOthers(set, '/c'))).toEqual(['/a*', '/c']);
    expect(paths(closeOthers(set, null))).toEqual(['/a*']);
  });

  test('back and forward lead through what was visited; a closed one opens as a preview', () => {
    const set = closeTab(opened(['/a', true], ['/b', true], ['/c', true]), '/a');
    const back = goInHistory(goInHistory(set, -1), -1);
    expect([back.active, paths(back)]).toEqual(['/a', ['/b', '/a~', '/c']]);
    expect([canGo(back, -1), canGo(back, 1)]).toEqual([false, true]);
    expect(goInHistory(back, 1).active).toBe('/b');
    expect(openTab(back, '/new', true).history).toEqual(['/a', '/new']);
  });

  test('whatever is done, at most one preview, one tab for a path, and the active path has a tab', () => {
    let state = 7;
    const pick = (below: number): number => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return Math.floor((state / 2 ** 32) * below);
    };
    let set = NO_TABS;
    for (let i = 0; i < 2_000; i++) {
      const path = `/${pick(8)}`;
      const steps = [
        () => openTab(set, path, false),
        () => openTab(set, path, true),
        () => closeTab(set, path),
        () => keepTab(set, path),
        () => markDirty(set, path, pick(2) === 0),
        () => goInHistory(set, pick(2) === 0 ? -1 : 1),
        () => closeOthers(set, pick(3) === 0 ? null : path),
        () => openTab(set, neighbour(set, 1) ?? path, false),
      ];
      set = (steps[pick(steps.length)] ?? steps[0])?.() ?? set;
      expect(set.tabs.filter(({ preview }) => preview).length).toBeLessThanOrEqual(1);
      expect(set.tabs.some(({ preview, dirty }) => preview && dirty)).toBe(false);
      expect(new Set(set.tabs.map((tab) => tab.path)).size).toBe(set.tabs.length);
      expect(set.active === null ? set.tabs.length : set.tabs.some((tab) => tab.path === set.active)).toEqual(
        set.active === null ? 0 : true,
      );
      expect(set.history.length).toBeLessThanOrEqual(HISTORY_MAX);
    }
  });
});

const profile = (id: string, fields: Partial<Profile> = {}): Profile => ({
  ...PROFILE_DEFAULTS,
  id,
  name: id,
  auth: [],
  keptSecrets: [],
  labId: null,
  lastOpenedMs: null,
  ...fields,
});

describe('the form of a connection', () => {
  const draft = { ...PROFILE_DEFAULTS, id: 'p1', name: 'orders', auth: [{ id: 'a1', scheme: 'digest', user: 'ann' }] };

  test('saved unchanged, it is what it was, and says nothing of the secret', () => {
    const form = formOf(draft, ['a1']);
    expect(problemsOf(form).size).toBe(0);
    expect(draftOfForm(form)).toEqual(draft);
    expect(draftOfForm(form).auth[0]).not.toHaveProperty('secret');
  });

  test('a secret is replaced by typing, and forgotten on demand', () => {
    const form = formOf(draft, ['a1']);
    const entry = form.auth[0];
    if (entry === undefined) expect.unreachable();
    entry.forget = true;
    expect(draftOfForm(form).auth[0]?.secret).toBeNull();
    entry.secret = 'new';
    expect(draftOfForm(form).auth[0]?.secret).toBe('new');
  });

  test.each([
    ['name', { name: 'x'.repeat(201) }],
    ['connectString', { connectString: 'a b' }],
    ['sessionTimeoutMs', { sessionTimeoutMs: '999' }],
    ['connectTimeoutMs', { connectTimeoutMs: '1.5' }],
    ['juteMaxBuffer', { juteMaxBuffer: '' }],
  ])('%s is refused: %j', (field, change) => {
    expect([...problemsOf({ ...formOf(draft, ['a1']), ...change }).keys()]).toEqual([field]);
  });

  test.each([
    ['zk-1.orders.internal:2181,zk-2.orders.internal:2181/kafka', 'orders kafka'],
    ['zookeeper-0.zookeeper-headless.shop.svc.cluster.local:2181', 'zookeeper-headless'],
    ['10.0.3.11:2181', '10.0.3.11:2181'],
    ['[::1]/app/x', '[::1]:2181 x'],
    ['localhost', 'localhost:2181'],
    ['zk1:2181', 'zk1:2181'],
  ])('without a name, %s is called %s', (connectString, name) => {
    expect(draftOfForm({ ...formOf(draft, []), name: ' ', connectString }).name).toBe(name);
  });

  describe('its access settings', () => {
    const access = {
      tls: {
        trustFile: '/ca.pem',
        certificateFile: '/me.p12',
        keyFile: null,
        accepted: [{ server: 'zk1:2281', fingerprint: 'AA' }],
      },
      sasl: { mechanism: 'DIGEST-MD5' as const, user: 'bob' },
      ssh: { destination: 'ann@bastion', port: 2222 },
      addresses: [
        { name: 'zk-1', address: '10.0.3.11' },
        { name: 'zk-2:2181', address: '[::1]:32181' },
      ],
    };
    const saved = { ...draft, access };

    test('saved unchanged, they are what they were, and no password is touched', () => {
      const form = formOf(saved, ['a1'], ['certificateFile', 'sasl']);
      expect([problemsOf(form).size, draftOfForm(form)]).toEqual([0, saved]);
    });

    test('a password is saved when it was typed, and forgotten with the file or user that it belongs to', () => {
      const form = formOf(saved, ['a1'], ['certificateFile', 'sasl', 'ssh']);
      Object.assign(form.access, { certificateFile: '/other.pem', login: 'none' });
      form.access.passwords.trustFile = 'changeit';
      expect(draftOfForm(form).accessSecrets).toEqual({ trustFile: 'changeit', certificateFile: null, sasl: null });
    });

    test.each([
      ['access.saslUser', { saslUser: ' ' }],
      ['access.sshDestination', { sshDestination: '-oProxyCommand=x' }],
      ['access.sshPort', { sshPort: '70000' }],
      ['access.addresses', { addresses: 'zk-1 = 10.0.0.1\nzk-2' }],
    ])('%s is refused: %j', (field, change) => {
      const form = formOf(saved, ['a1']);
      Object.assign(form.access, change);
      expect([...problemsOf(form).keys()]).toEqual([field]);
    });
  });

  test('new digest credentials need a user without a colon, and a password', () => {
    const entry = { ...newAuth(), user: 'a:b' };
    const found = problemsOf({ ...formOf(draft, ['a1']), auth: [entry] });
    expect([...found.keys()]).toEqual([`auth.${entry.key}.user`, `auth.${entry.key}.secret`]);
  });

  test.each([
    ['sasl', 'schemeSasl'],
    [' SASL', 'schemeSasl'],
    ['auth', 'schemeOfAcls'],
    ['world', 'schemeOfAcls'],
    ['ip', null],
    ['token', null],
  ])('credentials of the scheme %j: %s', (schemeName, problem) => {
    const found = problemsOf({
      ...formOf(draft, ['a1']),
      auth: [{ ...newAuth(), scheme: 'other', schemeName, secret: 'ann:secret' }],
    });
    expect([...found.values()]).toEqual(problem === null ? [] : [{ key: `connection.problem.${problem}` }]);
  });
});

test('servers have left a session behind when all that answered since it was lost have less than it saw', () => {
  const lost = { state: 'connecting', sinceMs: 100, lastZxid: 50n } as const;
  const at = (atMs: number, ...zxids: (bigint | null)[]) => zxids.map((zxid) => ({ zxid, atMs }));
  expect(
    [at(101, 3n), at(101, 3n, null), at(101, 3n, 50n), at(101, null), at(99, 3n), []].map((servers) =>
      areBehind(lost, servers),
    ),
  ).toEqual([true, true, false, false, false, false]);
  expect(areBehind({ ...lost, state: 'connected' }, at(101, 3n))).toBe(false);
});

describe('saved connections on the start page', () => {
  const collator = new Intl.Collator('en', { numeric: true });
  const titles = { recent: 'Recent', ungrouped: 'Rest' };
  const many = [
    profile('b10', { group: 'B' }),
    profile('b9', { group: 'B', lastOpenedMs: 5 }),
    profile('a', { group: 'A', lastOpenedMs: 9 }),
    profile('x'),
    profile('y'),
    profile('z', { connectString: 'zk.shop:2181' }),
  ];
  const shown = (profiles: readonly Profile[], search: string): string[] =>
    groupProfiles(profiles, search, titles, collator).map(
      ({ title, profiles: list }) => `${title}: ${list.map(({ name }) => name).join(' ')}`,
    );

  test('stand in groups, the recent ones first and only there', () => {
    expect(shown(many, '')).toEqual(['Recent: a b9', 'B: b10', 'Rest: x y z']);
  });

  test('a few need no list of recent ones', () => expect(shown(many.slice(0, 3), '')).toEqual(['A: a', 'B: b9 b10']));

  test('are found by every word, in name, group or servers', () => {
    expect(shown(many, 'SHOP')).toEqual(['Rest: z']);
    expect(matchesSearch(profile('one', { group: 'Two' }), 'two ONE')).toBe(true);
    expect(matchesSearch(profile('one', { group: 'Two' }), 'two three')).toBe(false);
  });
});

describe('the layout that is kept', () => {
  function storageOf(text: string | null): Storage {
    const kept = new Map<string, string>(text === null ? [] : [['zooscope.layout.p1', text]]);
    return {
      length: 0,
      clear: () => kept.clear(),
      key: () => null,
      removeItem: (key) => void kept.delete(key),
      getItem: (key) => kept.get(key) ?? null,
      setItem: (key, value) => void kept.set(key, value),
    };
  }

  test('comes back as it was left', () => {
    const storage = storageOf(null);
    const layout = {
      ...DEFAULT_LAYOUT,
      tabs: ['/a', '/b'],
      active: '/b',
      treePx: 333,
      panel: 'cluster' as const,
      expanded: ['/', '/a'],
      order: { by: 'codeUnit', ignoreCase: true, descending: true } as const,
    };
    saveLayout('p1', layout, storage);
    expect(loadLayout('p1', storage)).toEqual(layout);
  });

  test.each([
    null,
    '',
    'not json',
    '7',
    '{"tabs": "x", "treePx": "wide", "treeShare": 400, "panel": "none", "expanded": [1, "no"], "order": "up"}',
    '{"expanded": []}',
  ])('from %j comes something usable', (text) => {
    const layout = loadLayout('p1', storageOf(text));
    expect(layout).toMatchObject({
      tabs: [],
      active: null,
      treePx: DEFAULT_LAYOUT.treePx,
      panel: DEFAULT_LAYOUT.panel,
      expanded: ['/'],
      order: DEFAULT_LAYOUT.order,
    });
  });

  test.each([
    ['{"treeShare": 26}', 280],
    ['{"treeShare": 40}', 512],
    ['{"treeShare": 90}', 720],
    ['{"treePx": 9000}', 720],
    ['{"treePx": 20}', 180],
  ])('the tree is as wide as %s says, in pixels', (text, px) => {
    vi.stubGlobal('innerWidth', 1_280);
    expect(loadLayout('p1', storageOf(text)).treePx).toBe(px);
    vi.unstubAllGlobals();
  });

  test('grows no further than its limits', () => {
    const storage = storageOf(null);
    const paths = Array.from({ length: 5_000 }, (_, i) => `/n-${i}`);
    saveLayout('p1', { ...DEFAULT_LAYOUT, tabs: paths, expanded: paths, roots: paths, recent: paths }, storage);
    const { tabs, expanded, roots, recent } = loadLayout('p1', storage);
    expect([tabs.length, expanded.length, roots.length, recent.length]).toEqual([20, 100, 100, 30]);
  });
});
