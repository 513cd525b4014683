import { expect, test } from 'vitest';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import { addRelativeZnodes, formatIgnoredField, parseIgnoredField } from '#core/model/ignored-fields.ts';

test.each([
  ['db.host', null, 'db.host'],
  ['/shop/app.yml:db.host', 'shop/app.yml', 'db.host'],
  ['/:env', '', 'env'],
  ['/hosts/db:3306:*', 'hosts/db:3306', '*'],
  ['routes[host=db:3306].weight', null, 'routes[host=db:3306].weight'],
  [String.raw`/a:xmlns\:db`, 'a', 'xmlns:db'],
])('%s is parsed and formatted again', (text, znode, key) => {
  expect(parseIgnoredField(text)).toEqual({ znode, key });
  expect(formatIgnoredField({ znode, key })).toBe(text);
});

test.each(['', '/a:', ':key', '..'])('“%s” is rejected', (text) => expect(parseIgnoredField(text)).toBeNull());

test.each([
  ['db.host', 'db.host', true],
  ['$.db.host', 'db.host', true],
  ['db', 'db.host', false],
  ['host', 'db.host', false],
  ['db.*', 'db.pool.size', true],
  ['db.*', 'db', false],
  ['*.host', 'db.host', true],
  ['routes[*].uri', 'routes[id=a.b].uri', true],
  ['routes[*].uri', 'routes[id=a.b].order', false],
  ['app.yml:db.host', 'db.host', true],
  ['/config/app.yml:db.host', 'db.host', true],
  ['/other.yml:db.host', 'db.host', false],
  ['db.jdbc-url', 'db.jdbcUrl', true],
  ['props.sasl.jaas.config', 'props[sasl.jaas.config]', true],
  ['levels[*].file', 'levels[com.shop].file', true],
  ['routes[id=a].uri', 'routes[id=A].uri', false],
  ['$["a.b"]', 'a.b', true],
  ['$..host', 'db.main.host', true],
  // rc.10 stored such listed keys, which are no addresses.
  ['a ', 'a ', true],
  ['a..b', 'a..b', true],
  ['"a', '"a', true],
  ['a[1/2]', 'a[1/2]', true],
  ['$', '$', true],
])('whether %s covers %s in /config/app.yml is %s', (text, key, isCovered) => {
  const matcher = new IgnoredFieldMatcher(addRelativeZnodes([parseIgnoredField(text)!], ['/config']));
  expect(matcher.coversSetting('app.yml', { key, a: '1', b: '2' })).toBe(isCovered);
  expect(matcher.coversSetting('app.yml', { key, a: '1', b: null })).toBe(false);
});

test('only * covers a value without settings, and formatting counts only without ignored fields', () => {
  const matcher = new IgnoredFieldMatcher([
    { znode: 'host', key: '*' },
    { znode: null, key: 'env' },
  ]);
  expect([matcher.coversValue('host', undefined), matcher.coversValue('port', undefined)]).toEqual([true, false]);
  expect([matcher.coversValue('port', []), new IgnoredFieldMatcher([]).coversValue('port', [])]).toEqual([true, false]);
});
