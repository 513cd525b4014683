/** Checks that text for people has words instead of the codes of reasons. */

import { expect, test } from 'vitest';
import { jobsMessages } from '#app/jobs/view/i18n/en/jobs.ts';
import { describeReason } from '#core/model/result-reasons.ts';
import { SKIP_REASONS } from '#core/model/skip-reasons.ts';

test.each([
  ['parentAclUnknown', 'the ACL is hidden', 'the ACL is hidden'],
  ['notInPlan', null, 'not in the plan'],
  ['notInPlan', 'only the source has it', 'not in the plan: only the source has it'],
  ['HistoryDamaged', null, 'history damaged'],
  ['NoAuth', 'no WRITE permission', 'NoAuth: no WRITE permission'],
  ['NodeExists', null, 'NodeExists'],
])('%s with the message "%s" reads "%s"', (reason, message, text) => {
  expect(describeReason({ reason, message })).toBe(text);
});

test('the window has a text for every reason of a skip', () => {
  expect(Object.keys({ ...jobsMessages.reasons, ...jobsMessages.leftOut })).toEqual(
    expect.arrayContaining(SKIP_REASONS),
  );
});
