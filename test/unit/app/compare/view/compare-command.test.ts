import { expect, test } from 'vitest';
import { formatCompareCommand } from '#app/compare/view/compare-command.ts';

const expected = [
  { znode: null, key: 'db.url' },
  { znode: 'my app', key: '$(x)' },
];

function format(otherId: string, isWindows = false): string | null {
  const side = (connectionId: string, path: string) => ({ kind: 'live', connectionId, path }) as const;
  const spec = { kind: 'compare', a: side('one', '/a'), b: side(otherId, '/b'), acl: true, ephemerals: false } as const;
  return formatCompareCommand(spec, { expected, getName: (id) => `zk ${id}`, isWindows });
}

test('a comparison on one connection is a console command with the expected keys', () => {
  expect(format('one')).toBe("diff --ignore-field db.url --ignore-field '/my app:$(x)' /a /b");
});

test('a comparison of two connections is a shell command, in which no key can run anything', () => {
  expect(format('two')).toBe(
    "zooscope diff /a /b --connection-from 'zk one' --connection-to 'zk two' --ignore-field db.url --ignore-field '/my app:$(x)'",
  );
  expect(format('two', true)).toMatch(/--connection-to "zk two" --ignore-field db.url --ignore-field KEY$/);
});
