/** Tests the branch that a refused copy suggests excluding. */

import { expect, test } from 'vitest';
import { BusiestBranch } from '#core/transfer/consistent/busiest-branch.ts';

test.each([
  [['config/flag', 'state/offsets/0', 'state/offsets/1'], 'state/offsets'],
  [['state/offsets/0', 'state/heartbeat', 'state-2'], 'state'],
  [['', '', 'state/heartbeat'], 'state/heartbeat'],
  [[''], null],
])('the changes %j are mostly at %s', (paths, expected) => {
  const branch = new BusiestBranch();
  for (const path of paths) branch.add(path);
  expect(branch.path).toBe(expected);
});
