import { describe, expect, test, vi } from 'vitest';
import { PROFILE_DEFAULTS, type ConnectionProfile } from '#app/connections/contract/connections.ts';
import {
  canNavigateTabHistory,
  closeOtherTabs,
  closeTab,
  navigateTabHistory,
  MAX_TAB_HISTORY,
  pinTab,
  markTabDirty,
  getAdjacentTabPath,
  EMPTY_TAB_SET,
  openTab,
  type TabSet,
} from '#app/workbench/view/tab-set.ts';
import {
  formToProfileDraft,
  toProfileForm,
  createCredentialsForm,
  validateProfileForm,
} from '#app/connections/view/profile-form.ts';
import { groupProfiles, profileMatchesSearch } from '#app/connections/view/start/profile-groups.ts';
import { areServerZxidsOlderThanSession } from '#app/window/view/servers-behind-session.ts';
import {
  DEFAULT_WORKBENCH_LAYOUT,
  loadWorkbenchLayout,
  saveWorkbenchLayout,
} from '#app/workbench/view/stores/layout.ts';
import '../../shared/view/load-features.ts';

const paths = (set: TabSet): string[] =>
  set.tabs.map(({ path, preview, dirty }) => `${path}${preview ? '~' : ''}${dirty ? '*' : ''}`);
const openTabs = (...steps: readonly [string, boolean][]): TabSet =>
  steps.reduce((set, [path, keep]) => openTab(set, path, keep), EMPTY_TAB_SET);

describe('open tabs', () => {
  test('replace a preview tab with the next preview, in the same position', () => {
    expect(paths(openTabs(['/a', true], ['/b', false], ['/c', false]))).toEqual(['/a', '/c~']);
    expect(paths(openTabs(['/a', false], ['/a', true], ['/b', false]))).toEqual(['/a', '/b~']);
  });

  test('share one preview tab between views and znodes', () => {
    expect(paths(openTabs(['/a', false], ['cluster', false], ['health', false]))).toEqual(['health~']);
    expect(paths(openTabs(['search', true], ['health', false], ['/a', false]))).toEqual(['search', '/a~']);
  });

  test('insert a new tab to the right of the active one', () => {
    const set = openTab(openTabs(['/a', true], ['/b', true]), '/a', false);
    expect(paths(openTab(set, '/c', true))).toEqual(['/a', '/c', '/b']);
  });

  test('keep a preview tab once it is edited', () => {
    const set = markTabDirty(openTabs(['/a', false]), '/a', true);
    expect(paths(openTab(set, '/b', false))).toEqual(['/a*', '/b~']);
  });

  test('activate the right neighbour of a closed tab, or else the left one', () => {
    const set = openTabs(['/a', true], ['/b', true], ['/c', true]);
    expect(closeTab(openTab(set, '/b', false), '/b').active).toBe('/c');
    expect(closeTab(set, '/c').active).toBe('/b');
    expect(closeTab(openTabs(['/a', true]), '/a').active).toBeNull();
  });

  test('keep unsaved tabs when the others are closed', () => {
    const set = markTabDirty(openTabs(['/a', true], ['/b', true], ['/c', true]), '/a', true);
    expect(paths(closeOtherTabs(set, '/c'))).toEqual(['/a*', '/c']);
    expect(paths(closeOtherTabs(set, null))).toEqual(['/a*']);
  });

  test('go back and forward through the history, and reopen a closed tab as a preview', () => {
    const set = closeTab(openTabs(['/a', true], ['/b', true], ['/c', true]), '/a');
    const back = navigateTabHistory(navigateTabHistory(set, -1), -1);
    expect([back.active, paths(back)]).toEqual(['/a', ['/b', '/a~', '/c']]);
    expect([canNavigateTabHistory(back, -1), canNavigateTabHistory(back, 1)]).toEqual([false, true]);
    expect(navigateTabHistory(back, 1).active).toBe('/b');
    expect(openTab(back, '/new', true).history).toEqual(['/a', '/new']);
  });

  test('keep at most one preview, one tab per path and a tab for the active path under random operations', () => {
    let state = 7;
    const pick = (below: number): number => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return Math.floor((state / 2 ** 32) * below);
    };
    let set = EMPTY_TAB_SET;
    for (let i = 0; i < 2_000; i++) {
      const path = `/${pick(8)}`;
      const steps = [
        () => openTab(set, path, false),
        () => openTab(set, path, true),
        () => closeTab(set, path),
        () => pinTab(set, path),
        () => markTabDirty(set, path, pick(2) === 0),
        () => navigateTabHistory(set, pick(2) === 0 ? -1 : 1),
        () => closeOtherTabs(set, pick(3) === 0 ? null : path),
        () => openTab(set, getAdjacentTabPath(set, 1) ?? path, false),
      ];
      set = (steps[pick(steps.length)] ?? steps[0])?.() ?? set;
      expect(set.tabs.filter(({ preview }) => preview).length).toBeLessThanOrEqual(1);
      expect(set.tabs.some(({ preview, dirty }) => preview && dirty)).toBe(false);
      expect(new Set(set.tabs.map((tab) => tab.path)).size).toBe(set.tabs.length);
      expect(set.active === null ? set.tabs.length : set.tabs.some((tab) => tab.path === set.active)).toEqual(
        set.active === null ? 0 : true,
      );
      expect(set.history.length).toBeLessThanOrEqual(MAX_TAB_HISTORY);
    }
  });
});

const createProfile = (id: string, fields: Partial<ConnectionProfile> = {}): ConnectionProfile => ({
  ...PROFILE_DEFAULTS,
  id,
  name: id,
  auth: [],
  keptSecrets: [],
  labId: null,
  lastOpenedMs: null,
  ...fields,
});

describe('the connection form', () => {
  const draft = { ...PROFILE_DEFAULTS, id: 'p1', name: 'orders', auth: [{ id: 'a1', scheme: 'digest', user: 'ann' }] };

  test('returns the original draft, without the secret, when it is saved unchanged', () => {
    const form = toProfileForm(draft, ['a1']);
    expect(validateProfileForm(form).size).toBe(0);
    expect(formToProfileDraft(form)).toEqual(draft);
    expect(formToProfileDraft(form).auth[0]).not.toHaveProperty('secret');
  });

  test('replaces a secret when one is typed, and removes it on request', () => {
    const form = toProfileForm(draft, ['a1']);
    const entry = form.auth[0];
    if (entry === undefined) expect.unreachable();
    entry.forget = true;
    expect(formToProfileDraft(form).auth[0]?.secret).toBeNull();
    entry.secret = 'new';
    expect(formToProfileDraft(form).auth[0]?.secret).toBe('new');
  });

  test.each([
    ['name', { name: 'x'.repeat(201) }],
    ['connectString', { connectString: 'a b' }],
    ['sessionTimeoutMs', { sessionTimeoutMs: '999' }],
    ['connectTimeoutMs', { connectTimeoutMs: '1.5' }],
    ['juteMaxBuffer', { juteMaxBuffer: '' }],
  ])('rejects an invalid %s: %j', (field, change) => {
    expect([...validateProfileForm({ ...toProfileForm(draft, ['a1']), ...change }).keys()]).toEqual([field]);
  });

  test.each([
    ['zk-1.orders.internal:2181,zk-2.orders.internal:2181/kafka', 'orders kafka'],
    ['zookeeper-0.zookeeper-headless.shop.svc.cluster.local:2181', 'zookeeper-headless'],
    ['10.0.3.11:2181', '10.0.3.11:2181'],
    ['[::1]/app/x', '[::1]:2181 x'],
    ['localhost', 'localhost:2181'],
    ['zk1:2181', 'zk1:2181'],
  ])('gives %s the default name %s', (connectString, name) => {
    expect(formToProfileDraft({ ...toProfileForm(draft, []), name: ' ', connectString }).name).toBe(name);
  });

  describe('with access settings', () => {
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

    test('returns them unchanged and touches no password if nothing is edited', () => {
      const form = toProfileForm(saved, ['a1'], ['certificateFile', 'sasl']);
      expect([validateProfileForm(form).size, formToProfileDraft(form)]).toEqual([0, saved]);
    });

    test('saves a typed password, and removes a password together with its file or user', () => {
      const form = toProfileForm(saved, ['a1'], ['certificateFile', 'sasl', 'ssh']);
      Object.assign(form.access, { certificateFile: '/other.pem', login: 'none' });
      form.access.passwords.trustFile = 'changeit';
      expect(formToProfileDraft(form).accessSecrets).toEqual({
        trustFile: 'changeit',
        certificateFile: null,
        sasl: null,
      });
    });

    test.each([
      ['access.saslUser', { saslUser: ' ' }],
      ['access.sshDestination', { sshDestination: '-oProxyCommand=x' }],
      ['access.sshPort', { sshPort: '70000' }],
      ['access.addresses', { addresses: 'zk-1 = 10.0.0.1\nzk-2' }],
    ])('rejects an invalid %s: %j', (field, change) => {
      const form = toProfileForm(saved, ['a1']);
      Object.assign(form.access, change);
      expect([...validateProfileForm(form).keys()]).toEqual([field]);
    });
  });

  test('requires a user without a colon and a password for new digest credentials', () => {
    const entry = { ...createCredentialsForm(), user: 'a:b' };
    const found = validateProfileForm({ ...toProfileForm(draft, ['a1']), auth: [entry] });
    expect([...found.keys()]).toEqual([`auth.${entry.key}.user`, `auth.${entry.key}.secret`]);
  });

  test.each([
    ['sasl', 'schemeSasl'],
    [' SASL', 'schemeSasl'],
    ['auth', 'schemeOfAcls'],
    ['world', 'schemeOfAcls'],
    ['ip', null],
    ['token', null],
  ])('gives credentials of the scheme %j the problem %s', (schemeName, problem) => {
    const found = validateProfileForm({
      ...toProfileForm(draft, ['a1']),
      auth: [{ ...createCredentialsForm(), scheme: 'other', schemeName, secret: 'ann:secret' }],
    });
    expect([...found.values()]).toEqual(problem === null ? [] : [{ key: `connection.problem.${problem}` }]);
  });
});

test('servers count as behind a lost session if every server that has replied since reports a lower zxid than the session saw', () => {
  const lost = { state: 'connecting', sinceMs: 100, lastZxid: 50n } as const;
  const serversAt = (atMs: number, ...zxids: (bigint | null)[]) => zxids.map((zxid) => ({ zxid, atMs }));
  expect(
    [
      serversAt(101, 3n),
      serversAt(101, 3n, null),
      serversAt(101, 3n, 50n),
      serversAt(101, null),
      serversAt(99, 3n),
      [],
    ].map((servers) => areServerZxidsOlderThanSession(lost, servers)),
  ).toEqual([true, true, false, false, false, false]);
  expect(areServerZxidsOlderThanSession({ ...lost, state: 'connected' }, serversAt(101, 3n))).toBe(false);
});

describe('saved connections on the start page', () => {
  const collator = new Intl.Collator('en', { numeric: true });
  const titles = { recent: 'Recent', ungrouped: 'Rest' };
  const savedProfiles = [
    createProfile('b10', { group: 'B' }),
    createProfile('b9', { group: 'B', lastOpenedMs: 5 }),
    createProfile('a', { group: 'A', lastOpenedMs: 9 }),
    createProfile('x'),
    createProfile('y'),
    createProfile('z', { connectString: 'zk.shop:2181' }),
  ];
  const formatGroups = (profiles: readonly ConnectionProfile[], search: string): string[] =>
    groupProfiles(profiles, search, titles, collator).map(
      ({ title, profiles: list }) => `${title}: ${list.map(({ name }) => name).join(' ')}`,
    );

  test('are grouped, and a group keeps its recent members', () => {
    expect(formatGroups(savedProfiles, '')).toEqual(['Recent: a b9', 'A: a', 'B: b9 b10', 'Rest: x y z']);
  });

  test('have no group of recent ones if there are only a few', () =>
    expect(formatGroups(savedProfiles.slice(0, 3), '')).toEqual(['A: a', 'B: b9 b10']));

  test('match a search if every word occurs in the name, group or servers', () => {
    expect(formatGroups(savedProfiles, 'SHOP')).toEqual(['Rest: z']);
    expect(profileMatchesSearch(createProfile('one', { group: 'Two' }), 'two ONE')).toBe(true);
    expect(profileMatchesSearch(createProfile('one', { group: 'Two' }), 'two three')).toBe(false);
  });
});

describe('the stored layout', () => {
  function createStorage(text: string | null): Storage {
    const stored = new Map<string, string>(text === null ? [] : [['zooscope.layout.p1', text]]);
    return {
      length: 0,
      clear: () => stored.clear(),
      key: () => null,
      removeItem: (key) => void stored.delete(key),
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, value) => void stored.set(key, value),
    };
  }

  test('loads as it was saved', () => {
    const storage = createStorage(null);
    const layout = {
      ...DEFAULT_WORKBENCH_LAYOUT,
      tabs: ['/a', '/b'],
      active: '/b',
      treePx: 333,
      isTreeHidden: true,
      rightTabs: ['/c', 'search'],
      rightActive: 'search',
      panel: 'feed' as const,
      expanded: ['/', '/a'],
      order: { by: 'codeUnit', ignoreCase: true, descending: true } as const,
    };
    saveWorkbenchLayout('p1', layout, storage);
    expect(loadWorkbenchLayout('p1', storage)).toEqual(layout);
  });

  test.each([
    null,
    '',
    'not json',
    '7',
    '{"tabs": "x", "treePx": "wide", "treeShare": 400, "panel": "none", "expanded": [1, "no"], "order": "up"}',
    '{"expanded": []}',
  ])('falls back to the defaults for %j', (text) => {
    const layout = loadWorkbenchLayout('p1', createStorage(text));
    expect(layout).toMatchObject({
      tabs: [],
      active: null,
      treePx: DEFAULT_WORKBENCH_LAYOUT.treePx,
      panel: DEFAULT_WORKBENCH_LAYOUT.panel,
      expanded: ['/'],
      order: DEFAULT_WORKBENCH_LAYOUT.order,
    });
  });

  test.each([
    ['{"treeShare": 26}', null],
    ['{"version": 2, "treePx": 340}', null],
    ['{"version": 3, "treePx": 340}', 340],
    ['{"version": 3, "treePx": null}', null],
    ['{"treeShare": 40}', 512],
    ['{"treeShare": 90}', 720],
    ['{"treePx": 9000}', 720],
    ['{"treePx": 20}', 180],
  ])('converts %s to a tree width in pixels within the limits', (text, px) => {
    vi.stubGlobal('innerWidth', 1_280);
    expect(loadWorkbenchLayout('p1', createStorage(text)).treePx).toBe(px);
    vi.unstubAllGlobals();
  });

  test('of version 2, as 8cececce stored it, keeps every field except the favourites, which move to the data folder', () => {
    const layout = {
      tabs: ['/config/app', 'overview', 'cluster', 'health', 'locks', 'services', 'products:kafka', 'activity'],
      active: 'locks',
      rightTabs: ['/config/db', 'search'],
      rightActive: 'search',
      rightShare: 50,
      treePx: 256,
      panelShare: 40,
      panelOpen: true,
      panel: 'console',
      expanded: ['/', '/config'],
      roots: ['/hidden'],
      order: { by: 'codeUnit', ignoreCase: true, descending: true },
      recent: ['/config/app'],
      favourites: ['/config'],
      searches: ['name app'],
      lastFolder: '/config',
      configuration: '/config',
      knowsWhitelist: true,
    };
    expect(loadWorkbenchLayout('p1', createStorage(JSON.stringify({ version: 2, ...layout })))).toEqual({
      ...layout,
      previewTabs: [],
      childrenMode: 'list',
      childrenModeByPath: {},
      isTreeHidden: false,
      favourites: undefined,
    });
  });

  test('keeps the modes of the Children tab, but only the valid ones of open tabs', () => {
    const childrenModeByPath = { '/open': 'values', '/invalid': 7, '/closed': 'values' };
    const layout = { version: 3, tabs: ['/open', '/invalid'], childrenMode: 'values', childrenModeByPath };
    const loaded = loadWorkbenchLayout('p1', createStorage(JSON.stringify(layout)));
    expect([loaded.childrenMode, loaded.childrenModeByPath]).toEqual(['values', { '/open': 'values' }]);
  });

  describe('of version 1', () => {
    // Version 1 stored neither a `version` nor the selected Stat or Watch tab of a znode.
    const version1 = {
      tabs: ['/config/app', 'overview', 'health', 'locks', 'space', 'products:kafka', 'comparisons', 'lab'],
      active: 'comparisons',
      treePx: 280,
      panelShare: 40,
      panelOpen: true,
      panel: 'feed',
      expanded: ['/', '/config'],
      roots: ['/hidden'],
      order: { by: 'natural', ignoreCase: true, descending: false },
      recent: ['/config/app'],
      favourites: ['/config'],
      searches: ['name app'],
      lastFolder: '/config',
      configuration: '/config',
      knowsWhitelist: true,
    };
    const load = (fields: object) =>
      loadWorkbenchLayout('p1', createStorage(JSON.stringify({ ...version1, ...fields })));

    test('keeps every field, docks the watch events, and opens Lab for the protocol comparisons', () => {
      const tabs = version1.tabs.filter((tab) => tab !== 'comparisons');
      expect(load({})).toEqual({
        ...DEFAULT_WORKBENCH_LAYOUT,
        ...version1,
        tabs,
        active: 'lab',
        favourites: undefined,
      });
    });

    test('opens Cluster as a tab only if the panel showed it', () => {
      const layout = { tabs: ['/a'], active: '/a', panel: 'cluster' };
      expect(load(layout)).toMatchObject({ tabs: ['/a', 'cluster'], active: '/a', panel: null, panelOpen: false });
      expect(load({ ...layout, panelOpen: false })).toMatchObject({ tabs: ['/a'], panel: null });
    });

    test.each(['search', 'changes', 'sessions', 'services', 'configuration', 'products'])('keeps the tab %s', (tab) =>
      expect(load({ tabs: [tab] }).tabs).toEqual([tab]),
    );

    test('drops a tab of Changes since, and keeps the others', () =>
      expect(load({ tabs: ['/a', 'compare:changes-/a'] }).tabs).toEqual(['/a']));

    test.each(['requests', 'console', 'practice'])('keeps the panel %s', (panel) =>
      expect(load({ panel })).toMatchObject({ panel, panelOpen: true }),
    );
  });

  test('keeps every tab, and limits the length of its other lists', () => {
    const storage = createStorage(null);
    const paths = Array.from({ length: 5_000 }, (_, i) => `/n-${i}`);
    saveWorkbenchLayout(
      'p1',
      { ...DEFAULT_WORKBENCH_LAYOUT, tabs: paths, expanded: paths, roots: paths, recent: paths },
      storage,
    );
    const { tabs, expanded, roots, recent } = loadWorkbenchLayout('p1', storage);
    expect([tabs.length, expanded.length, roots.length, recent.length]).toEqual([5_000, 100, 100, 30]);
  });
});
