/** Tests bursts of alerts against a mock of DingTalk, which rejects more than 20 messages in a minute. */

import { expect, test } from 'vitest';
import { createHealthFinding } from '#features/health/core/rules/create-finding.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { AlertOutbox, createAlertReceivers, toAlertMessage } from '#features/health/service/alert-outbox.ts';
import { ChatRateLimiter } from '#features/health/service/chat-rate-limiter.ts';
import { createFakeClock } from '#test/unit/app/shared/service/fake-clock.ts';

const ALERT = { ...createHealthFinding('test', 'info'), key: 'test', rule: 'test', sinceMs: 0, silentUntilMs: null };

function createBot(format: string) {
  const clock = createFakeClock();
  const posts: { atMs: number; body: string }[] = [];
  const failures: string[] = [];

  const post = (_url: string, body: string) => {
    const atMs = clock.monotonicMs();
    const isLimited = format !== 'json' && posts.filter((each) => each.atMs > atMs - 60_000).length >= 20;
    if (!isLimited) posts.push({ atMs, body });
    return Promise.resolve({ status: 200, body: JSON.stringify({ errcode: isLimited ? 410_100 : 0 }) });
  };
  const { rules } = parseAlertRules(`webhook https://chat.example/a ${format}`);
  const receivers = createAlertReceivers(rules, { post, hmacSha256: () => '', run: () => Promise.resolve() }, clock);

  const rate = new ChatRateLimiter(clock);
  const connections = [0, 1].map(
    () => new AlertOutbox(clock, rate, (_receiver, failure) => failure && failures.push(failure.text)),
  );
  const raise = (number: number, connection = 0): void =>
    connections[connection]?.send(
      receivers,
      toAlertMessage(`zk-${number}`, { state: 'firing', atMs: 0, alert: ALERT }),
    );
  const listDelivered = (): number[] =>
    posts.flatMap(({ body }) => [...body.matchAll(/zk-(\d+):/g)].map(([, number]) => Number(number)));

  return { clock, posts, failures, raise, listDelivered };
}

const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

test('a burst reaches a chat without delay, in order, in a few messages', async () => {
  const { clock, posts, failures, raise, listDelivered } = createBot('dingtalk');
  for (const number of range(25)) raise(number);
  await clock.advance(0);

  expect([listDelivered(), failures]).toEqual([range(25), []]);
  expect(posts.length).toBeLessThan(6);
});

test('connections that share a bot keep to its rate together, and lose no alert', async () => {
  const { clock, failures, raise, listDelivered } = createBot('wecom');
  for (const number of range(90)) {
    raise(number, number % 2);
    await clock.advance(1_000);
  }
  await clock.advance(120_000);

  expect([listDelivered().sort((a, b) => a - b), failures]).toEqual([range(90), []]);
});

test('the JSON format posts each alert of a burst by itself, without delay', async () => {
  const { clock, posts, raise } = createBot('json');
  for (const number of range(25)) raise(number);
  await clock.advance(0);

  expect(posts).toHaveLength(25);
});

test('an alert keeps the host in the name of a Dubbo provider, but not its token or password', () => {
  const provider = encodeURIComponent('dubbo://192.0.2.7:20880/shop.Cart?password=hunter1&side=provider&token=hunter2');
  const path = `/dubbo/shop.Cart/providers/${provider}`;
  const facts = { rule: `${path} at most 0`, path, value: 1, limit: 0, unit: 'count' };
  const alert = { ...ALERT, ...createHealthFinding('forbidden', 'error', [], facts), key: facts.rule, paths: [path] };

  const message = toAlertMessage('orders', { state: 'firing', atMs: 0, alert });
  expect(JSON.stringify(message)).not.toContain('hunter');
  expect([message.text, message.paths[0]]).toEqual(Array(2).fill(expect.stringContaining('192.0.2.7')));
});
