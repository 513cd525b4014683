/** Parses and formats a webhook in the syntax of the alert rules: `URL`, `URL FORMAT` or `URL FORMAT secret SECRET`. */

export const WEBHOOK_FORMATS = ['json', 'dingtalk', 'feishu', 'wecom', 'teams'] as const;
export type WebhookFormat = (typeof WEBHOOK_FORMATS)[number];

export interface Webhook {
  readonly url: string;
  readonly format: WebhookFormat;
  /** The key with which DingTalk and Feishu bots verify a request's signature. */
  readonly secret: string | null;
}

const SIGNED_FORMATS: readonly WebhookFormat[] = ['dingtalk', 'feishu'];

export const isWebhookUrl = (text: string): boolean => /^https?:\/\/[^\s/?#]+\S*$/i.test(text);

/** Parses a webhook from its text in the alert rules. Returns null if the text is invalid. */
export function parseWebhook(text: string): Webhook | null {
  const [, url = '', name = 'json', secret = null] = /^(\S+)(?:\s+(\S+)(?:\s+secret\s+(\S+))?)?$/i.exec(text) ?? [];
  const format = WEBHOOK_FORMATS.find((each) => each === name.toLowerCase());
  if (!isWebhookUrl(url) || format === undefined) return null;
  return secret === null || SIGNED_FORMATS.includes(format) ? { url, format, secret } : null;
}

/** Formats a webhook as the text that `parseWebhook` reads. The default message format, `json`, is omitted. */
export function formatWebhook({ url, format, secret }: Webhook): string {
  if (format === 'json') return url;
  return secret === null ? `${url} ${format}` : `${url} ${format} secret ${secret}`;
}

/**
 * Returns the host and port of a webhook. This is the only part of the URL that may be shown, because the rest is a
 * credential.
 */
export function getWebhookHost({ url }: Webhook): string {
  return url.split(/[/?#]/)[2]?.split('@').at(-1) ?? '';
}
