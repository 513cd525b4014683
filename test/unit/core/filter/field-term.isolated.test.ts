import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { extractFilterTexts } from '#core/filter/candidate.ts';
import { listFilterConditions } from '#core/filter/filter.ts';
import { createFieldMatcher } from '#core/filter/field-matcher.ts';
import { evaluateFilterInSteps } from '#core/filter/matcher.ts';
import { findNearMiss } from '#core/filter/near-misses/find-near-miss.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { MAX_SETTINGS_LENGTHS, readSettings } from '#core/values/fields/read-settings.ts';

const CLOCK = { nowMs: 0, zoneMinutes: 0 };

function evaluate(filterText: string, data: string | Uint8Array, path = '/a'): boolean | null {
  const filter = parseFilter(filterText).filter!;
  const context = { ...CLOCK, sessionsOf: new Map(), fieldMatcher: createFieldMatcher(filter) };
  const node = { path, kind: null, stat: null, acl: null, ...extractFilterTexts(Buffer.from(data)) };
  return runSlicedTaskWithoutPausing(evaluateFilterInSteps(filter, node, context));
}

describe('the term "field"', () => {
  it.each([
    '{"shop":{"cache":{"host":"a"}}}',
    '{"shop.cache":{"\\u0068ost":"a"}}',
    'shop:\n  cache:\n    host: a # note',
    'shop.cache.host: a',
    'other: 1\n---\nshop:\n  cache.host: "a"',
    'shop:\n  cache:\n    "h\\x6fst": a',
    'base: &base {host: a}\nshop:\n  cache:\n    <<: *base',
    'name: &name a\nshop.cache.host: *name',
    '名称: 订单\nshop.cache.host: a',
    'shop.cache.host = a',
    'x=1\nshop.cache.ho\\\n  st=a',
    'x=1\nshop.cache.host: a',
  ])('finds the setting in %j', (text) => {
    expect(evaluate('field $.shop.cache.host = a', text)).toBe(true);
    expect(evaluate('field $.shop.cache.host = b', text)).toBe(false);
  });

  it.each([
    ['$.db', true],
    ['$.db = db-7', false],
    ['$.db db-7', true],
    ['$.db.port > 1024', true],
    ['$.db.port<1024', false],
    ['$..port != 5432', false],
    ['$.db.hosts[*] ~ "^db-\\d$"', true],
    ['$.db.hosts.1 like db-8', true],
    ['$.*.port', true],
    ['$.port', false],
    ['$.db.user != a', false],
  ])('compares %s in every syntax as "value" does in JSON', (rest, expected) => {
    const json = '{"db":{"port":5432,"hosts":["db-7","db-8"]}}';
    const yaml = 'db:\n  port: 5432\n  hosts:\n  - db-7\n  - db-8';
    const properties = 'db.port=5432\ndb.hosts[0]=db-7\ndb.hosts[1]=db-8';

    expect(evaluate(`value ${rest}`, json)).toBe(expected);
    for (const text of [json, yaml, properties]) expect(evaluate(`field ${rest}`, text), text).toBe(expected);
    expect(evaluate(`value ${rest}`, yaml)).toBe(false);
  });

  it.each([
    ['$.log != INFO', 'log=INFO\nlog.file=a'],
    ['$.b.host = a', 'a: &a {host: a}\nb: {<<: *a, host: b}'],
    ['$.a.b', '{"a..b":1}'],
  ])('%s does not match %j', (rest, text) => {
    expect(evaluate(`field ${rest}`, text)).toBe(false);
  });

  it.each([
    ['broken YAML', 'host: a\nport: [1'],
    ['broken JSON', '{"host":"a",'],
    ['XML', '<db><host>a</host></db>'],
    ['plain text', 'the host is down'],
    ["Java's toString", '{host=a, port=1}'],
    ['too much YAML', 'host: a\nb: '.padEnd(MAX_SETTINGS_LENGTHS.yaml + 1, 'x')],
  ])('is undecided for %s only if that contains the name', (_name, text) => {
    expect(evaluate('field $.host', text)).toBeNull();
    expect(evaluate('not field $.host', text)).toBeNull();
    expect(evaluate('field $.host or name a', text)).toBe(true);
    expect(evaluate('not field $.host', text.replaceAll('host', 'localhost'))).toBe(true);
  });

  it.each([
    ['keep: true', false],
    ['keep: True', false],
    ['keep=TRUE ', false],
    ['keep: false', true],
    ['keep: yes', null],
    ['keep=OFF', null],
    ['keep: yes\n---\nkeep: true', false],
    ['a=1&keep=true', null],
    ['url=http://a/?b=1&keep=true', true],
    ['名称: a\nkeep: true # note\nenv: |\n  A=1', false],
    ['keep: true # note\nname: a\nb=1', null],
    ['\0\u0001app.keep=true', null],
    ['\0Akeep=true', null],
    ['\0\u0001other=true', true],
  ])('"not field $.keep = true" on %j is %s', (text, expected) => {
    expect(evaluate('not field $.keep = true', text)).toBe(expected);
    if (expected === false) expect(evaluate('field $.keep != true', text)).not.toBe(true);
  });

  it('is undecided for a string in a binary format that mentions the name', () => {
    const protobuf = Buffer.concat([Buffer.from('08011209', 'hex'), Buffer.from('keep=true')]);
    expect(evaluate('not field $.keep = true', protobuf)).toBeNull();
  });

  it('matches equal text, even if it is a doubtful boolean', () => {
    expect(evaluate('field $.keep = yes', 'keep: yes')).toBe(true);
    expect(evaluate('field $.keep = yes', 'keep: no')).toBe(false);
  });

  it.each([
    ['db.host=db-7\ndb.host=db-9', false],
    ['db:\n  host: db-7\ndb:\n  host: db-9', false],
    ['db.host: db-7\ndb:\n  host: db-9', false],
    ['{"db":{"host":"db-7","host":"db-9"}}', false],
    ['{"db":{"host":"db-7"},"db.host":"db-9"}', true],
    ['db.host=db-7\n#---\ndb.host=db-9', true],
    ['db.host: db-7\n---\ndb.host: db-9', true],
  ])('counts only the last definition within each document of %j', (text, matchesFirst) => {
    expect(evaluate('field $.db.host = db-7', text)).toBe(matchesFirst);
    expect(evaluate('field $.db.host = db-9', text)).toBe(true);
  });

  it('reads unindented lines as properties in a znode with that extension', () => {
    expect(evaluate('field $.a = "first #1"', 'a: first #1', '/db.properties')).toBe(true);
    expect(evaluate('field $.a = first', 'a: first #1', '/db.yml')).toBe(true);
  });

  it('gives up on a long chain of merge keys, but follows a short one', () => {
    const chain = (length: number): string =>
      Array.from({ length }, (_, at) => `m${at + 1}: &m${at + 1} {<<: *m${at}, k${at}: 1}\n`).join('');
    expect(evaluate('field $..host = a', `m0: &m0 {host: a}\n${chain(1_000)}`)).toBeNull();
    expect(evaluate('field $..host = a', `m0: &m0 {host: a}\n${chain(100)}`)).toBe(true);
  });

  it('ends on aliases that are recursive or would multiply', () => {
    const levels = Array.from({ length: 40 }, (_, at) => `l${at + 1}: &l${at + 1} [*l${at}, *l${at}]`);
    const text = ['l0: &l0 {host: a, self: *l0, <<: *l0}', ...levels].join('\n');
    expect(evaluate('field $.l40..host = a', text)).toBe(true);
  });

  it.each([
    ['field', ['name']],
    ['field host', ['name', 'name']],
    ['field "$.host"', ['name', 'name']],
    ['field $host', ['name', 'name']],
    ['field:a field=1', ['name', 'name']],
    ['name field $.host', ['name', 'name']],
    ['value $.type field', ['field']],
    ['value $.type field $[0]', ['field', 'field']],
    ['FIELD $.host = a', ['field']],
  ])('leaves %s with the conditions %j', (text, subjects) => {
    expect(listFilterConditions(parseFilter(text).filter!).map(({ on }) => on)).toEqual(subjects);
  });

  it('has the near misses of "value", and the plain word keeps those of a name', () => {
    expect(findNearMiss('not field $.host = db-*', '/', CLOCK)?.likely).toBe('not field $.host like "db-*"');
    expect(findNearMiss('not field $.host = a,b not field $.port', '/', CLOCK)).toBeNull();
    expect(findNearMiss('not name a field', '/', CLOCK)?.literal).toBe('name field');
  });

  it('is the only term that needs the parsers', () => {
    expect(createFieldMatcher(parseFilter('field value $.host = a').filter!)).toBeUndefined();
  });
});

describe('the memory of a search for a field', () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;

  function measureHeap(): number {
    collectGarbage();
    return process.memoryUsage().heapUsed;
  }

  function measureFields(depth: number): number {
    const text = `${'{"a":'.repeat(depth)}[${'0,'.repeat(50_000)}0]${'}'.repeat(depth)}`;
    const before = measureHeap();
    const settings = runSlicedTaskWithoutPausing(readSettings(text));
    const bytes = measureHeap() - before;

    expect(settings).toMatchObject({ syntax: 'json' });
    return bytes;
  }

  it('does not grow with the depth of the fields', () => {
    expect(measureFields(190)).toBeLessThan(2 * measureFields(1));
  });

  it('does not repeat a long key for each field below it', () => {
    const text = `{"${'k'.repeat(100_000)}":[${'{"a":1},'.repeat(2_000)}{"a.b":2}]}`;
    const before = measureHeap();

    expect(evaluate('field $..a = 1', text)).toBe(true);
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(50_000_000);
  });
});
