/** Builds the HTTP request for each webhook format, as the chat services document it. */

import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { Webhook } from './webhook.ts';

/** The maximum size of a chat message's text. This is WeCom's limit, and the other services allow more. */
export const MAX_CHAT_TEXT_BYTES = 2_048;
const ELLIPSIS = '…';

export interface WebhookRequest {
  readonly url: string;
  readonly body: string;
}

export interface WebhookSigningDeps {
  /** The time at which the request is sent. The chat services reject a signature that is more than an hour old. */
  readonly nowMs: number;
  /** Returns the HMAC-SHA256 in Base64. */
  readonly hmacSha256: (key: string, message: string) => string;
}

function truncateText(text: string): string {
  const bytes = encodeUtf8(text);
  if (bytes.length <= MAX_CHAT_TEXT_BYTES) return text;
  let end = MAX_CHAT_TEXT_BYTES - encodeUtf8(ELLIPSIS).length;
  const isContinuationByte = (byte = 0): boolean => (byte & 0xc0) === 0x80;
  while (isContinuationByte(bytes[end])) end--;
  return decodeUtf8(bytes, 0, end) + ELLIPSIS;
}

/** Removes the first alert, and those after it that fit into the same chat message. Each gets one line. */
export function takeChatText(alerts: { readonly text: string }[]): string {
  let text = alerts.shift()?.text ?? '';
  for (let next = alerts[0]; next !== undefined; next = alerts[0]) {
    const longer = `${text}\n${next.text}`;
    if (encodeUtf8(longer).length > MAX_CHAT_TEXT_BYTES) break;
    text = longer;
    alerts.shift();
  }
  return text;
}

/** Signs a DingTalk request. The signature goes in the URL's query string, and the timestamp is in milliseconds. */
function signDingTalkUrl(url: string, secret: string, { nowMs, hmacSha256 }: WebhookSigningDeps): string {
  const timestamp = Math.floor(nowMs);
  const signature = encodeURIComponent(hmacSha256(secret, `${timestamp}\n${secret}`));
  const [base = ''] = url.split('#');
  return `${base}${base.includes('?') ? '&' : '?'}timestamp=${timestamp}&sign=${signature}`;
}

/**
 * Returns the signature fields for the body of a Feishu request. The timestamp is in seconds, and the HMAC is computed
 * over an empty message.
 */
function signFeishuBody(
  secret: string,
  { nowMs, hmacSha256 }: WebhookSigningDeps,
): { timestamp: string; sign: string } {
  const timestamp = String(Math.floor(nowMs / 1_000));
  return { timestamp, sign: hmacSha256(`${timestamp}\n${secret}`, '') };
}

function buildTeamsBody(text: string): unknown {
  // Use a TextRun element, which Microsoft Teams shows literally. In a TextBlock element, Teams would interpret znode
  // names as Markdown.
  const body = [{ type: 'RichTextBlock', inlines: [{ type: 'TextRun', text }] }];
  const content = {
    $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
    type: 'AdaptiveCard',
    version: '1.2',
    body,
  };
  return {
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }],
  };
}

/**
 * Builds the URL and body that deliver an alert to a webhook.
 *
 * @param alert The body for the `json` format. The chat formats send only its `text`.
 */
export function buildWebhookRequest(
  { url, format, secret }: Webhook,
  alert: { readonly text: string },
  signer: WebhookSigningDeps,
): WebhookRequest {
  const text = truncateText(alert.text);
  switch (format) {
    case 'json':
      return { url, body: JSON.stringify(alert) };
    case 'dingtalk':
    case 'wecom':
      return {
        url: secret === null ? url : signDingTalkUrl(url, secret, signer),
        body: JSON.stringify({ msgtype: 'text', text: { content: text } }),
      };
    case 'feishu': {
      const signature = secret === null ? {} : signFeishuBody(secret, signer);
      return { url, body: JSON.stringify({ ...signature, msg_type: 'text', content: { text } }) };
    }
    case 'teams':
      return { url, body: JSON.stringify(buildTeamsBody(text)) };
  }
}
