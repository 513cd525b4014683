import { expect, test } from 'vitest';
import type { AclReadResult } from '#app/znodes/contract/nodes.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { OPEN_ACL, READ_ACL, type Acl } from '#core/model/acl.ts';
import {
  applyAclReadResult,
  applyAclReadFailure,
  applyAclWriteOutcome,
  applyAclEdit,
  INITIAL_ACL_EDITOR_STATE,
  setAclSubtreeMode,
} from '#app/acl/view/stores/acl-doc.ts';

const createAclValue = (acl: readonly Acl[], aversion: number) =>
  ({ acl, stat: { aversion, czxid: 1n } }) as AclReadResult;
const loaded = applyAclReadResult(INITIAL_ACL_EDITOR_STATE, createAclValue(OPEN_ACL, 0));
const edited = applyAclEdit(loaded, READ_ACL);

test.each([
  ['replace', READ_ACL],
  ['add', null],
  ['remove', null],
] as const)('leaving the %s mode of a subtree change keeps the table only if it is a whole ACL', (mode, draft) => {
  expect(setAclSubtreeMode(setAclSubtreeMode(edited, mode), null).draft).toEqual(draft);
});

test('a refresh that is denied removes the outdated ACL, but keeps an edit', () => {
  const denied = { code: 'NoAuth' } as Failure;
  expect(applyAclReadFailure(loaded, denied).base).toBeNull();
  expect(applyAclReadFailure(edited, denied)).toMatchObject({ base: loaded.base, draft: READ_ACL });
});

test('a repeated save does not conflict with its own earlier write', () => {
  const doc = applyAclWriteOutcome(edited, READ_ACL, { kind: 'conflict', current: createAclValue(READ_ACL, 1) });
  expect(doc).toMatchObject({ draft: null, theirs: null, base: { stat: { aversion: 1 } } });
});
