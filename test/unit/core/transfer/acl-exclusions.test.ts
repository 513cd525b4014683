import { expect, test } from 'vitest';
import { parseAclEntries, formatZnodeAcl, createEnsembleWithAcls } from './acl-helpers.ts';
import { createLiveEnsembleSubtreeRef, runTransferJob } from './engine-helpers.ts';

test.each(['/a', '/'])('setAcl on %s skips an excluded branch, but not a similarly named sibling', async (root) => {
  const paths = ['/a', '/a/secret', '/a/secret/key', '/a/secret2'];
  const ensemble = createEnsembleWithAcls(Object.fromEntries(paths.map((path) => [path, 'v'])));
  const at = createLiveEnsembleSubtreeRef(ensemble.source(), root);
  await runTransferJob({
    kind: 'setAcl',
    at,
    acl: parseAclEntries('ip:10.0.0.1:r'),
    mode: 'add',
    excludePaths: ['/a/secret'],
  });
  expect(paths.filter((path) => formatZnodeAcl(ensemble, path).includes('ip:'))).toEqual(['/a', '/a/secret2']);
});
