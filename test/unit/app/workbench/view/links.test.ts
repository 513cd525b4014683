import { describe, expect, test } from 'vitest';
import {
  formatPageFragment,
  formatZkLink,
  parsePageFragment,
  parseZkLink,
  resolveZkLink,
} from '#app/workbench/view/links.ts';
import '../../shared/view/load-features.ts';

const TABS = ['/', '/config/db.json', '/a b/c+d&e=f#g?h%2Fi', '/配置/(x).', 'cluster', 'products:kafka'];

describe("the browser's URL", () => {
  test.each(TABS)('round-trips the tab %s', (tab) => {
    const location = { connection: 'p1', tab };
    const fragment = formatPageFragment(location);
    expect(new URL(`http://localhost/${fragment}`).hash).toBe(fragment);
    expect(parsePageFragment(fragment)).toEqual(location);
  });

  test.each(['path=relative', 'path=/a/../b', 'path=/a%0A', 'view=unknown', 'view=console', 'path=%'])(
    'names no tab with %s',
    (parameter) => expect(parsePageFragment(`#connection=p1&${parameter}`)).toEqual({ connection: 'p1', tab: null }),
  );
});

describe('a zk:// link', () => {
  const follow = (link: string | null, connectString: string): string | null => {
    const parsed = parseZkLink(link ?? '');
    return parsed && resolveZkLink(parsed, connectString);
  };

  test('names the servers, the chroot and the path', () =>
    expect(formatZkLink('zk1,[::1]:2182/app', '/config/db')).toBe('zk://zk1:2181,[::1]:2182/app?path=/config/db'));

  test.each(TABS)('opens the tab %s in the connection that it was copied from', (tab) => {
    for (const connectString of ['zk1,zk2:2182', 'zk1:2181/应用 1'])
      expect(follow(formatZkLink(connectString, tab), connectString)).toBe(tab);
  });

  test.each([
    ['ZK2:2181,zk3:2181', '/app/config'],
    ['zk1:2181/app/config', '/'],
    ['zk1:2181/ap', null],
    ['zk1:2182/app', null],
  ])('resolves in the connection %s to %s', (connectString, path) =>
    expect(follow('zk://zk1:2181,zk2:2181/app?path=/config', connectString)).toBe(path),
  );

  test('without a path or view is only a connect string, and never keeps credentials', () => {
    expect(parseZkLink('zk://ann:secret@zk1:2181/app')).toEqual({ connectString: 'zk1:2181/app', tab: null });
    expect(parseZkLink('zk://nobody')).toBeNull();
    expect(parseZkLink('zk://zk1:2181/%?path=/a')).toBeNull();
  });
});

test.each([
  'dubbo://10.0.0.7:20880/Orders?password=hunter2&side=provider',
  'dubbo://ann:hunter2@10.0.0.7:20880/Orders',
])('links name the parent of the znode %s', (url) => {
  const tab = `/dubbo/Orders/providers/${encodeURIComponent(url)}`;
  expect(formatPageFragment({ connection: 'p1', tab })).toBe('#connection=p1&path=/dubbo/Orders/providers');
  expect(formatZkLink('zk1', tab)).toBe('zk://zk1:2181/?path=/dubbo/Orders/providers');
});
