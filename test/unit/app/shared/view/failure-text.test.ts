import { expect, test } from 'vitest';
import { createFailure, toFailure } from '#app/shared/service/failure.ts';
import { describeFailure } from '#app/shared/view/components/base/failure-text.ts';
import { clientMessages } from '#core/messages/client.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';

test("an error gives ZooKeeper's code exactly once", () => {
  for (const [name, code] of Object.entries(ErrorCode).filter(([, code]) => code !== ErrorCode.Ok)) {
    const failure = toFailure(new KeeperError(code, '/a'));
    const reason = { key: 'reason.existsData', params: { path: '/a' } };
    for (const each of [failure, { ...failure, reason }])
      expect(describeFailure(each, 'Failed').join().match(new RegExp(name, 'gi')), name).toHaveLength(1);
  }
});

test("an error states its problem once, without Zooscope's own code", () => {
  const readOnly = createFailure('usage', 'ReadOnlyConnection', jobMessages.readOnly({ name: 'orders' }));
  expect(describeFailure(readOnly)).toEqual(['The connection orders is read-only']);
  const denied = createFailure('denied', 'ReadOnlyConnection', serviceMessages.readOnly({ command: 'node.write' }));
  expect(describeFailure(denied, 'Failed')).toEqual(['Failed', 'This connection is read-only']);
  const named = createFailure('usage', 'InvalidParams', serviceMessages.notOwnServer({ server: 'zk' }));
  expect(describeFailure(named, 'Failed')).toEqual(['Failed', 'zk is not a server of this connection']);
});

test('a job that stops after a lost server does not call the ensemble unreachable', () => {
  const params = { server: 'zk1:2181', path: '/locks', minutes: 10 };
  const { noSpareServer, heldList, heldValue } = clientMessages;
  for (const describe of [jobMessages.lostAgain, noSpareServer, heldList, heldValue])
    expect(describeFailure(createFailure('usage', 'Unreachable', describe(params)))).toEqual([
      'Stopped to protect the servers',
      expect.stringContaining('heap'),
    ]);
});
