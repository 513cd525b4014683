/**
 * Tests the delivery of alerts to webhooks. A local mock server responds as each chat service's documentation
 * describes.
 */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text as readText } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { formatAlertRules, parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { findWebhookDeliveryFailure } from '#features/health/core/webhooks/response.ts';
import { parseWebhook } from '#features/health/core/webhooks/webhook.ts';
import { createNodeJsAlertSender } from '#features/health/node/alert-sender.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createAlertReceivers, sendTestAlerts } from '#features/health/service/alert-outbox.ts';

const NOW_MS = 1_800_000_000_500;
const TOKEN = '0123456789abcdef';

/**
 * Sends the test alert to one webhook.
 *
 * @param respond The body of a response with status 200, or a response handler.
 */
async function deliver(options: string, respond: string | ((response: ServerResponse) => void), ensemble = 'orders') {
  const received = { url: '', body: {} as Record<string, unknown> };
  const server = createServer((request, response) => {
    void readText(request).then((body) => {
      Object.assign(received, { url: request.url, body: JSON.parse(body) as unknown });
      if (typeof respond === 'string') response.end(respond);
      else respond(response);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const { rules } = parseAlertRules(`webhook http://127.0.0.1:${port}/send?key=${TOKEN} ${options}`);
  const receivers = createAlertReceivers(rules, createNodeJsAlertSender(''), { ...nodeJsClock, wallMs: () => NOW_MS });
  expect(receivers).toHaveLength(1);
  const [failure = null] = (await sendTestAlerts(receivers, ensemble, NOW_MS)).failures;
  return { ...received, failure: failure?.text.replace(/^webhook 127.0.0.1:\d+: /, '') ?? null };
}

test('a test alert that partly fails names the receivers that accepted it', async () => {
  const receivers = [
    { id: 'a', name: 'webhook #1 a', send: () => Promise.reject(new Error('refused')) },
    { id: 'b', name: 'webhook #2 b', send: () => Promise.resolve() },
  ];
  expect(await sendTestAlerts(receivers, 'orders', NOW_MS)).toMatchObject({
    delivered: ['webhook #2 b'],
    failures: [{ text: 'webhook #1 a: refused' }],
  });
});

const TEXT: unknown = expect.stringMatching(/^orders: \S/);

describe('the request', () => {
  test('is the documented JSON by default', async () => {
    expect(await deliver('', 'ok')).toMatchObject({ failure: null, body: { version: 1, rule: 'test', text: TEXT } });
  });

  // The expected signatures were computed with `openssl dgst -sha256 -hmac`.
  test('to DingTalk has its signature in the query', async () => {
    expect(await deliver('DingTalk secret SEC1', '{"errcode":0,"errmsg":"ok"}')).toEqual({
      failure: null,
      url: `/send?key=${TOKEN}&timestamp=1800000000500&sign=KEaHH5j7yU6h5Bo4mY%2FvGHinYycHfog%2FSLtCazQuxPg%3D`,
      body: { msgtype: 'text', text: { content: TEXT } },
    });
  });

  test('to Feishu has its signature in the body', async () => {
    expect(await deliver('feishu secret SEC1', '{"code":0,"data":{},"msg":"success"}')).toEqual({
      failure: null,
      url: `/send?key=${TOKEN}`,
      body: {
        timestamp: '1800000000',
        sign: '2EYCJsMVABdS0zzOgqJZDv9iK5tuYHH+fZMpyWv3VJE=',
        msg_type: 'text',
        content: { text: TEXT },
      },
    });
  });

  test('to WeCom is cut to 2,048 bytes between two characters', async () => {
    const { failure, body } = await deliver('wecom', '{"errcode":0,"errmsg":"ok"}', '订'.repeat(700));
    expect([failure, body]).toEqual([null, { msgtype: 'text', text: { content: `${'订'.repeat(681)}…` } }]);
  });

  test('to Teams is an Adaptive Card that does not interpret Markdown', async () => {
    const { failure, body } = await deliver('teams', (response) => response.writeHead(202).end());
    const content = {
      type: 'AdaptiveCard',
      body: [{ type: 'RichTextBlock', inlines: [{ type: 'TextRun', text: TEXT }] }],
    };
    expect(failure).toBeNull();
    expect(body).toMatchObject({
      type: 'message',
      attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }],
    });
  });
});

describe('a response with status 200', () => {
  test.each([
    [
      'dingtalk',
      '{"errcode":310000,"errmsg":"sign not match"}',
      'the service responded with error 310000: sign not match',
    ],
    [
      'wecom',
      '{"errcode":45009,"errmsg":"api freq out of limit"}',
      'the service responded with error 45009: api freq out of limit',
    ],
    [
      'feishu',
      '{"code":19024,"msg":"Key Words Not Found"}',
      'the service responded with error 19024: Key Words Not Found',
    ],
    ['feishu', '<html>Sign in</html>', 'cannot confirm the delivery, because the response is not in the feishu format'],
    [
      'teams',
      'Microsoft Teams endpoint returned HTTP error 429',
      'the service responded with an error: Microsoft Teams endpoint returned HTTP error 429',
    ],
    ['', '{"errcode":40035,"errmsg":"缺少参数"}', 'the service responded with error 40035: 缺少参数'],
    ['', '\ufeff{"code":19002,"msg":"msg_type need"}', 'the service responded with error 19002: msg_type need'],
    ['', '{"ok":false,"error":"channel_not_found"}', 'the service responded with an error: channel_not_found'],
    ['', '{"code":500,"msg":"发送不成功"}', 'the service responded with error 500: 发送不成功'],
  ])('is a failure in the format "%s" if the body is %s', async (format, body, failure) => {
    expect((await deliver(format, body)).failure).toBe(failure);
  });

  test.each([
    '',
    'null',
    '{"code":200,"msg":"queued"}',
    '{"code":10000,"msg":"Success"}',
    '{"code":20000,"msg":"操作成功"}',
    '{"error":null}',
  ])('is a success in the default format if the body is "%s"', async (body) =>
    expect((await deliver('', body)).failure).toBeNull(),
  );

  test('is read only up to a limit', async () => {
    expect((await deliver('', (response) => void response.write('x'.repeat(100_000)))).failure).toBeNull();
  });
});

describe('a failure', () => {
  test('quotes the message of an HTTP error without the token or the signing key', async () => {
    const body = JSON.stringify({ error: { message: `${TOKEN} was not signed with SEC1` } });
    const { failure } = await deliver('feishu secret SEC1', (response) => response.writeHead(401).end(body));
    expect(failure).toBe('the service responded with HTTP status 401: *** was not signed with ***');
  });

  test('identifies one of several webhooks by its position', () => {
    const { rules } = parseAlertRules('webhook https://chat.example/a\nwebhook https://chat.example/b');
    expect(createAlertReceivers(rules, createNodeJsAlertSender(''), nodeJsClock).map(({ name }) => name)).toEqual([
      'webhook #1 chat.example',
      'webhook #2 chat.example',
    ]);
  });

  test('names the format that a known service needs', () => {
    const webhook = parseWebhook('https://oapi.dingtalk.com/robot/send?access_token=abc')!;
    expect(findWebhookDeliveryFailure(webhook, { status: 200, body: '{"errcode":40035}' })?.text).toBe(
      'the service responded with error 40035. Add "dingtalk" after the URL, or use --webhook-format dingtalk',
    );
  });
});

describe('stored rules', () => {
  test('of version 2 keep their webhooks', () => {
    const text = readFileSync('test/vectors/stored/4914d80d/c1.rules', 'utf8');
    const { rules, problems } = parseAlertRules(text);
    expect([problems, rules.webhooks.length]).toEqual([[], 3]);
    expect(formatAlertRules(rules, false)).toBe(text.replace('version 2', 'version 3'));
  });

  test('omit the default format of a webhook', () => {
    expect(formatAlertRules(parseAlertRules('webhook https://a.example/x json').rules, false)).toBe(
      'version 3\nwebhook https://a.example/x\n',
    );
  });
});
