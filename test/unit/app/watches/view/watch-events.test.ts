import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { EventFeedEntry } from '#app/watches/contract/watches.ts';
import { summarizeText, summarizeTextChange } from '#app/watches/view/change-summary.ts';
import { containsText } from '#app/watches/view/event-search.ts';
import { formatWatchEventsAsCsv } from '#app/watches/view/export-events.ts';
import { describeChange } from '#app/watches/view/event-text.ts';
import { isSecretName, SECRET_MASK } from '#core/values/secrets.ts';

const JDBC_URL = 'jdbc:postgresql://db1.example/orders?user=app&password=k3Yp&ssl=true';

function createEntry(path: string, before: string, after: string): EventFeedEntry {
  const encoder = new TextEncoder();
  const fields = { connectionId: 'c', seq: 1, atMs: 0, zxid: 0x1_0000_002an, server: null, detail: null, watchId: 'w' };
  return {
    ...fields,
    kind: 'watch',
    type: 'NodeDataChanged',
    path,
    before: encoder.encode(before),
    after: encoder.encode(after),
  };
}

describe('the summary of a change', () => {
  test('distinguishes a truncated gzip value from other binary data', () => {
    const values = { before: Uint8Array.of(0, 0xff, 0xff), after: gzipSync('host=db-7').subarray(0, 20) };
    const { before, after } = describeChange({ ...createEntry('/a', '', ''), ...values }, 'none');
    expect(before.text).toMatch(/^binary, 3\sB$/);
    expect(after.text).toMatch(/^damaged gzip, 20\sB$/);
  });

  test.each([
    ['{"pool":{"min":1,"max":40}}', '{"pool": {"min":1,"max":60}}', ['pool.max', '40', '60', 0]],
    ['{"a":[{"b":1},{"b":2}],"c":1}', '{"a":[{"b":1},{"b":3}],"c":2}', ['a[1].b', '2', '3', 1]],
    ['{"id":9007199254740992}', '{"id":9007199254740993}', ['id', '9007199254740992', '9007199254740993', 0]],
    ['{}', '{"a":"x"}', ['a', null, '"x"', 0]],
    ['a=1\nb=2\n', 'a=1\nb=3\n', ['b', '2', '3', 0]],
    ['false', 'true', [null, 'false', 'true', 0]],
    ['first line\nsecond line', 'first line\nother line', [null, 'second line', 'other line', 0]],
    ['{"password":"one"}', '{"password":"two"}', ['password', '"••••••"', '"••••••"', 0]],
    ['{"secrets":{"a":"one"}}', '{"secrets":{"a":"two"}}', [`secrets.${SECRET_MASK}`, SECRET_MASK, SECRET_MASK, 0]],
    [
      'a=1\nurl=db://u:one@h',
      'a=1\nurl=db://u:two@h',
      ['url', `db://u:${SECRET_MASK}@h`, `db://u:${SECRET_MASK}@h`, 0],
    ],
    [JDBC_URL, JDBC_URL.replace('db1', 'db2'), [null, '…l://db1.example/ord…', '…l://db2.example/ord…', 0]],
    [`url=${JDBC_URL}`, `url=${JDBC_URL}0`, ['url', '…l=true', '…l=true0', 0]],
    [
      `db:\n  url: ${JDBC_URL}`,
      `db:\n  url: ${JDBC_URL.replace('db1', 'db2')}`,
      ['url', '…l://db1.example/ord…', '…l://db2.example/ord…', 0],
    ],
    [JDBC_URL, JDBC_URL.replace('k3Yp', 'n3w'), [null, '…sword=••••••&ssl=true', '…sword=••••••&ssl=true', 0]],
    ['token: |\n  one', 'token: |\n  two', [null, SECRET_MASK, SECRET_MASK, 0]],
  ])('from %j to %j', (before, after, expected) => {
    expect(Object.values(summarizeTextChange(before, after, 'detected')).slice(0, 4)).toEqual(expected);
  });

  test.each([
    ['a: 1\nb: 2\nc: 3\nd: 4\n', 'a: 5\nb: 6\nc: 3\nd: 7\n', 2],
    ['a: 1\nb: 2\n', 'a: 1\nb: 3\n', 0],
    ['a: 1\nb: 2\n', 'x: 0\na: 1\nb: 2\n', 0],
    ['one\ntwo\nthree', 'two\nthree\nfour', 1],
    ['one\ntwo', 'one\ntwo\nthree\n', 0],
    ['<a>\r\n<b/>\r\n</a>', '<c>\r\n<b/>\r\n</c>', 1],
    ['a\n'.repeat(150), 'b\n'.repeat(150), 'many'],
  ])('counts the other changed lines, case %#', (before, after, expected) => {
    expect(describeChange(createEntry('/a', before, after), 'detected').otherLines).toBe(expected);
  });

  test.each([
    ['on', 'on \t', [undefined, ' \t']],
    ['on', 'on\n', [undefined, '\n']],
    ['on\n', 'on\r\n', ['\n', '\r\n']],
    ['', ' ', [undefined, ' ']],
    ['a=1\nb=2\n', 'a=1 \nb=2\n', [undefined, ' ']],
    ['one\ntwo', 'one\ntwo\n', [undefined, '\n']],
    ['one\r\ntwo\r\n', 'uno\r\ntwo\r\n', [undefined, undefined]],
    ['password=a', 'password=a ', [undefined, ' ']],
  ])('marks the trailing whitespace of a change from %j to %j', (oldText, newText, expected) => {
    const { before, after } = describeChange(createEntry('/a', oldText, newText), 'detected');
    expect([before.trailing, after.trailing]).toEqual(expected);
  });

  test('shows nothing of a znode whose whole value is a secret', () => {
    expect(summarizeTextChange('{"a":1}', '{"a":2}', 'all')).toMatchObject({
      key: null,
      before: SECRET_MASK,
      after: SECRET_MASK,
    });
    expect(summarizeText('one\ntwo', 'all')).toBe(SECRET_MASK);
  });

  test('keeps the first difference of a long value visible', () => {
    const { before, after } = summarizeTextChange(`${'x'.repeat(500)}1`, `${'x'.repeat(500)}2`, 'none');
    expect([before, after]).toEqual([`…${'x'.repeat(6)}1`, `…${'x'.repeat(6)}2`]);
  });

  test.for([3, 4, 5])('does not split an emoji that is %i characters before the difference', (distance) => {
    const prefix = `${'😀'.repeat(50)}${'x'.repeat(distance)}`;
    const { before } = summarizeTextChange(`${prefix}1${'𠮷'.repeat(99)}`, `${prefix}2`, 'none');
    expect(before).toMatch(/^…(😀)*x+1(𠮷)+…$/u);
  });
});

test('the filter finds paths and values, but not masked secrets', () => {
  const entry = createEntry('/Config/db', 'user=Alice\npassword=hunter2', 'user=bob');
  const found = ['config', 'alice', 'bob', 'hunter', 'other'].filter((text) =>
    containsText(entry, text, () => 'detected'),
  );
  expect(found).toEqual(['config', 'alice', 'bob']);
  expect(containsText(entry, 'hunter', () => 'none')).toBe(true);
});

test('the CSV export masks secrets, defuses formulas, and lists what is missing', () => {
  const { after: _, ...withoutValue } = createEntry('/b', 'x', '');
  const csv = formatWatchEventsAsCsv(
    [
      { missing: true, fromSeq: 1, toSeq: 7 },
      createEntry('/a', '=SUM("1")', 'db.password=hunter2'),
      createEntry('/api-token', 'hunter3', 'hunter4'),
      createEntry('/dubbo%3A%2F%2Fh%3Fpassword%3Dhunter5', '', ''),
      { ...withoutValue, afterMissing: 'replaced' },
    ],
    isSecretName,
  );
  expect(csv).not.toContain('hunter');
  expect(csv).toContain(`"/a","'=SUM(""1"")","db.password=${SECRET_MASK}","","","0x10000002a"`);
  expect(csv).toContain('7 entries dropped');
  expect(csv).toContain('new value unknown: replaced');
});

test('the CSV export marks changes while disconnected, and says what was not compared', () => {
  const entry = createEntry('/a', 'x', 'y');
  const comparison = { changes: 1, unknown: 2, unknownPaths: [] };
  const csv = formatWatchEventsAsCsv(
    [
      { ...entry, whileDisconnected: true },
      { ...entry, kind: 'gap', comparison },
      { ...entry, kind: 'gap', comparison: { ...comparison, skipped: 'serverBehind' } },
    ],
    isSecretName,
  ).split('\r\n');
  expect(csv[1]).toContain('while disconnected');
  expect(csv[2]).toContain('net changes found: 1; paths that could not be compared: 2');
  expect(csv[3]).toContain('changes while disconnected unknown: serverBehind');
});

test('an export redacts what the window shows under a descriptive name', () => {
  const entries = [createEntry('/a', 'token-uri=hunter1', 'x'), createEntry('/token-service', 'hunter2', 'x')];
  expect(formatWatchEventsAsCsv(entries, () => false)).not.toContain('hunter');
  expect(summarizeText('password hunter1', 'detected:/app.properties')).toBe('password ••••••');
  expect(summarizeText('token-uri=hunter1', 'detected')).toBe('token-uri=hunter1');
});
