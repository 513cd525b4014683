/** Tests the warnings that a review displays. */

import { expect, test } from 'vitest';
import { listReviewWarnings } from '#app/compare/view/review/review-warnings.ts';

test.each([
  ['an overwritten ClickHouse table has one warning', 1, ['unequalTableVersions']],
  ['a new table beside it has its own', 2, ['unequalTableVersions', 'tableVersionReset']],
])('%s', (_, tables, kinds) => {
  const hazards = [{ kind: 'unequalTableVersions' as const, count: 1, paths: ['/b/metadata'] }];
  const warnings = [{ kind: 'tableVersionReset' as const, count: tables, paths: ['/b/replicas/r1/metadata_version'] }];

  const shown = listReviewWarnings({ job: { hazards, warnings }, isCut: false }, '/b', []);
  expect(shown.map(({ kind }) => kind)).toEqual(kinds);
});
