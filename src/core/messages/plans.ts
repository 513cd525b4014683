/** The texts of saved plans, which the window and the commands share. */

import { defineMessages } from '../base/keyed-message.ts';

export const planMessages = defineMessages('plan', {
  invalid: '{file} is not a valid plan (line {line}): {problem}. Save the plan again',
  notPlan: '{file} is not a plan that Zooscope has saved',
  truncated: '{file} is incomplete, because its last line is missing. Save the plan again',
  tooLarge: 'a plan holds at most {znodes} znodes and {size} of text. Split the change into several plans',
  secretInPath:
    "no plan was saved, because it would show the secret in a znode's name: {paths}. Leave such znodes out, for example with --exclude {pattern}",
  notOpen: '{file} is no longer open. Open the plan again',
  duplicate: 'it lists {path} twice',

  otherTarget: 'the plan is for the target {planned}, and not for {now}',
  otherSource: 'the plan is for the source {planned}, and not for {now}',
  otherTargetEnsemble: 'the plan was saved for another target ensemble or chroot ({planned})',
  otherSourceEnsemble: 'the plan was saved from another source ensemble or chroot ({planned})',
  unreadableSide:
    'cannot apply the plan, because this session may not read {path} (NoAuth). Check the credentials and the address',
  needsLiveSource: 'the plan copies from an ensemble ({planned}), and not from a file',
  needsFileSource: 'the plan imports a file or folder ({planned}), and does not copy from an ensemble',

  differs:
    'the source or the target no longer matches the plan, so nothing was written. Save a new plan, and have it reviewed:',
  cannotApply: 'the plan cannot be applied with these options and this login, so nothing was written:',
  targetChanged: 'it has changed since the plan was saved (then: {planned}; now: {now})',
  sourceChanged: 'its source has changed since the plan was saved (then: {planned}; now: {now})',
  missing: 'missing',
  notWritten: 'the source no longer has this change',
  skipped: 'it cannot be written: {reason}',
  otherAction: 'the plan says "{planned}", but the job would {now} it',
  otherSettings: 'the change of {keys} is not the one that the plan shows',
  otherValue: 'the change of its value is not the one that the plan shows',
  otherAcl: 'the plan shows the ACL {planned}, but the job would write {now}.',
  needsAclOption: 'Choose the ACL of new znodes as when the plan was saved, such as with the same --acl.',
  needsAdmin: 'Its digest hashes are hidden, so add credentials with ADMIN permission on the source.',
  otherMode: 'the plan shows the mode {planned}, but the job would create it as {now}',
  unchangedAcl: '(unchanged)',
  unlistedCreate: 'the source has it and the target does not, but the plan does not create it',
  unlistedUpdate: 'its source has changed, but the plan does not update it',
  unlistedDeletion: 'the source no longer has it, but the plan does not delete it',
  unlistedParent: 'this parent is missing, and the plan does not list it',
  more: 'and {n} more',
});
