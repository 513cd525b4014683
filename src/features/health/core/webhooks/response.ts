/**
 * Determines whether a webhook accepted an alert. Several chat services respond with status 200 even if they reject it.
 */

import { toSingleLine } from '../../../../core/model/display-escape.ts';
import { getWebhookHost, type Webhook, type WebhookFormat } from './webhook.ts';

export interface WebhookResponse {
  readonly status: number;
  /** The beginning of the body. */
  readonly body: string;
}

type JsonObject = Readonly<Record<string, unknown>>;

const MAX_MESSAGE_LENGTH = 200;
/**
 * The minimum length at which a part of a URL is masked as a secret. Shorter parts are ordinary words such as `hooks`.
 */
const MIN_TOKEN_LENGTH = 8;

/** The response fields in which each chat service returns its result code. The code 0 means success. */
const CODE_FIELDS: Partial<Record<WebhookFormat, readonly string[]>> = {
  dingtalk: ['errcode'],
  wecom: ['errcode'],
  feishu: ['code', 'StatusCode'],
};

const FORMATS_BY_HOST: readonly (readonly [RegExp, WebhookFormat])[] = [
  [/(^|\.)dingtalk\.(com|io)$/, 'dingtalk'],
  [/(^|\.)(feishu\.cn|larksuite\.com)$/, 'feishu'],
  [/(^|\.)weixin\.qq\.com$/, 'wecom'],
  [/\.(logic\.azure\.com|api\.powerplatform\.com)$/, 'teams'],
];

function asObject(value: unknown): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {};
}

function parseBody(body: string): JsonObject {
  try {
    return asObject(JSON.parse(body));
  } catch {
    return {};
  }
}

function findMessage(json: JsonObject): string {
  const candidates = [json['errmsg'], json['msg'], json['error'], asObject(json['error'])['message'], json['message']];
  return candidates.find((each) => typeof each === 'string') ?? '';
}

function describeError(code: unknown, json: JsonObject): string {
  const hasCode = typeof code === 'number' || typeof code === 'string';
  return [hasCode ? `error ${code}` : 'an error', findMessage(json)].filter((part) => part !== '').join(': ');
}

/**
 * Looks for an error in the response of an unknown webhook service. Services report success with many different codes,
 * such as 1, 200 or 10000. So a response counts as an error only if it clearly indicates one.
 */
function findGenericError(json: JsonObject): string | null {
  const code = json['errcode'] ?? (typeof json['msg'] === 'string' ? json['code'] : undefined);
  const isErrorCode = typeof code === 'number' && (code < 0 || code >= 400);
  const saysSuccess = /^(ok|succe)|^\S{0,4}(?<![不未])成功/i.test(findMessage(json));
  const isError = json['ok'] === false || json['success'] === false || (isErrorCode && !saysSuccess);
  return isError ? describeError(code, json) : null;
}

function findProblem(format: WebhookFormat, { status, body }: WebhookResponse): string | null {
  const json = parseBody(body);
  if (status < 200 || status > 299) {
    const message = findMessage(json);
    return `it responded with HTTP status ${status}${message === '' ? '' : `: ${message}`}`;
  }
  // The older Teams connectors report errors as plain text.
  if (body.includes('Microsoft Teams endpoint returned HTTP error')) return `it responded with an error: ${body}`;
  const fields = CODE_FIELDS[format];
  if (fields === undefined) {
    const error = findGenericError(json);
    return error === null ? null : `it responded with ${error}`;
  }
  const code = fields.map((field) => json[field]).find((value) => value !== undefined);
  if (code === undefined) return `delivery is unknown, because the response is not in the ${format} format`;
  return code === 0 || code === '0' ? null : `it responded with ${describeError(code, json)}`;
}

/** Masks the webhook's secret and URL tokens, because a service may quote the request in its error message. */
function maskCredentials(text: string, webhook: Webhook): string {
  const parts = webhook.url.replace(getWebhookHost(webhook), '').split(/[/?&=#:@]/);
  const tokens = parts.filter((part) => part.length >= MIN_TOKEN_LENGTH && part !== 'access_token');
  return [...(webhook.secret === null ? [] : [webhook.secret]), ...tokens].reduce(
    (masked, token) => masked.replaceAll(token, '***'),
    text,
  );
}

function suggestFormat(webhook: Webhook): string {
  const hostName = getWebhookHost(webhook).replace(/:\d+$/, '').toLowerCase();
  const format = FORMATS_BY_HOST.find(([pattern]) => pattern.test(hostName))?.[1] ?? webhook.format;
  return format === webhook.format ? '' : `. Add "${format}" after the URL, or use --webhook-format ${format}`;
}

/** Returns why the delivery failed, as one line without credentials, or null if it succeeded. */
export function findWebhookDeliveryFailure(webhook: Webhook, response: WebhookResponse): string | null {
  const problem = findProblem(webhook.format, response);
  if (problem === null) return null;
  return toSingleLine(maskCredentials(problem, webhook).slice(0, MAX_MESSAGE_LENGTH)) + suggestFormat(webhook);
}
