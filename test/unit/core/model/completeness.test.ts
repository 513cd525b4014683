import * as v from 'valibot';
import { expect, test } from 'vitest';
import { IncompleteSchema } from '#app/shared/contract/completeness.ts';
import {
  describeIncomplete,
  formatIncompleteLines,
  reportDenied,
  reportLimit,
  toIncompleteReason,
  type IncompleteReason,
} from '#core/model/completeness.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { CancelledError, ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { translateBackendMessage } from '#test/support/messages.ts';

test('a complete result has no reason and no notice', () => {
  const reasons = [...reportLimit(false, 'requests', 10), ...reportDenied([])];
  expect([reasons, describeIncomplete(reasons), formatIncompleteLines(reasons)]).toEqual([[], null, []]);
});

test.each<[IncompleteReason, string]>([
  [{ kind: 'limit', unit: 'requests', max: 1_000 }, 'Zooscope stopped at its limit of 1,000 requests'],
  [{ kind: 'limit', unit: 'bytes', max: 32e6 }, 'Zooscope stopped at its limit of 32 MB'],
  [{ kind: 'limit', unit: 'children', max: 100, path: '/w' }, 'Zooscope reads at most 100 children of a znode (/w)'],
  [
    { kind: 'scope', paths: ['/a', '/b', '/c', '/d', '/e', '/f'] },
    'only the znodes below /a, /b, /c, /d, /e, … were read',
  ],
  [{ kind: 'timeout', ms: 2_000 }, 'Zooscope stopped waiting after 2 s'],
  [{ kind: 'timeout', ms: 500, server: 'zk1:2181' }, 'zk1:2181 did not reply within 500 ms'],
  [{ kind: 'denied', count: 1_200, path: '/a' }, 'no permission to read 1,200 znodes, such as /a (NoAuth)'],
  [{ kind: 'refused', command: 'dump', servers: ['zk1'] }, 'the command dump is not allowed on zk1'],
  [{ kind: 'unreachable', servers: ['zk1', 'zk2'] }, 'zk1, zk2 could not be reached from here'],
  [{ kind: 'scope', paths: [] }, 'only commonly used paths were checked, and none of them exists'],
  [{ kind: 'logGaps', count: 2 }, 'transactions are missing or unreadable in 2 places of the logs'],
  [toIncompleteReason(new KeeperError(ErrorCode.NoAuth, '/a')), 'no permission to read /a (NoAuth)'],
  [toIncompleteReason(new CancelledError()), 'the operation was cancelled'],
  [toIncompleteReason(new ConnectionLostError('EPIPE', true)), 'a read failed: EPIPE'],
])('the reason %j passes the schema, and is worded in both languages', (reason, text) => {
  const reasons = v.parse(IncompleteSchema, [reason]);
  expect(formatIncompleteLines(reasons)).toEqual([`Incomplete result: ${text}.`]);
  expect(translateBackendMessage('zh-CN', describeIncomplete(reasons) ?? '')).toMatch(
    /^结果不完整：.*\p{Script=Han}.*。$/u,
  );
});

test('several reasons share one line, in which control characters of a path are escaped', () => {
  const [line] = formatIncompleteLines([...reportLimit(true, 'znodes', 1), ...reportDenied(['/a\u202e', '/b'])]);
  expect(line).toContain('limit of 1 znode; no permission to read 2 znodes, such as /a');
  expect(line).not.toContain('\u202e');
});
