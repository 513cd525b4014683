import { expect, test } from 'vitest';
import { acl, aclAt, createKeeper } from './acl-support.ts';
import { liveAt, runJob } from './engine-support.ts';

test.each(['/a', '/'])('setAcl on %s skips an excluded branch, but not a similarly named sibling', async (root) => {
  const paths = ['/a', '/a/secret', '/a/secret/key', '/a/secret2'];
  const keeper = createKeeper(Object.fromEntries(paths.map((path) => [path, 'v'])));
  const at = liveAt(keeper.source(), root);
  await runJob({ kind: 'setAcl', at, acl: acl('ip:10.0.0.1:r'), mode: 'add', excludePaths: ['/a/secret'] });
  expect(paths.filter((path) => aclAt(keeper, path).includes('ip:'))).toEqual(['/a', '/a/secret2']);
});
