import { expect, test } from 'vitest';
import { UsageError } from '#core/model/errors.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { addFailureHints, formatConflictAdvice } from '#features/transfer/cli/failure-hints.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import type { TransferSourceAndTarget } from '#features/transfer/cli/transfer-sides.ts';

test('a transfer whose server closes the connection says that it may have no quorum', async () => {
  const { failure } = await addFailureHints(
    { failure: new UsageError('Unreachable', 'cannot connect to a:1') } as Partial<JobResult> as JobResult,
    { describeFailure: () => 'a:1: the server closed the connection' } as TransferSourceAndTarget,
    { task: { verb: 'export' } } as TransferCommand,
  );
  expect(failure?.message).toContain('Last error: the server closed the connection (the server may not have joined');
});

const STOP_WRITER = '. If an application writes to the source, stop it first. Then run the move again';

test.each([
  ['stop', 'reason.moveIncomplete', `${STOP_WRITER} with --policy overwrite`],
  ['overwrite', 'reason.moveIncomplete', `${STOP_WRITER} with --restart`],
  ['stop', 'reason.moveWouldNot', '. Use --policy overwrite to overwrite conflicting znodes'],
  ['overwrite', 'reason.moveWouldNot', ''],
])('a move with the policy %s that ends with %s gets advice that can help', (policy, key, advice) => {
  const failure = new UsageError('MoveIncomplete', 'incomplete', { key, params: {} });
  const command = { task: { verb: 'move', policy } } as TransferCommand;
  expect(formatConflictAdvice(command, { failure } as Partial<JobResult> as JobResult, false)).toBe(advice);
});
