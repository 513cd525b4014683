/**
 * Delivers alerts to webhooks and commands. Each receiver gets its alerts in order, a failing receiver does not delay
 * the others, and every failure is reported.
 */

import { MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import { getErrorText, KeyedError, prefixMessage, type KeyedMessage } from '#core/base/keyed-message.ts';
import type { Clock } from '#core/base/clock.ts';
import type { AlertTransition, TestDeliveryResult } from '../contract.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { createHealthFinding } from '../core/rules/create-finding.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import { formatMetricValue } from '../core/units.ts';
import { buildWebhookRequest, takeChatText } from '../core/webhooks/request.ts';
import { findWebhookDeliveryFailure } from '../core/webhooks/response.ts';
import { formatWebhook, getWebhookHost, parseWebhook, type Webhook } from '../core/webhooks/webhook.ts';
import {
  formatHealthFinding,
  getHealthCheckDocsUrl,
  chooseViewToInvestigateFinding,
} from '../core/messages/format-findings.ts';
import { createCancelSource, cancellableSleep, withTimeout } from '#core/tasks/cancel.ts';
import { maskText } from '#core/values/masks.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import type { ChatRateLimiter } from './chat-rate-limiter.ts';
import type { AlertSender } from './ports.ts';

const RETRY_DELAYS_MS = [5 * MS_PER_SECOND, 30 * MS_PER_SECOND, 2 * MS_PER_MINUTE];
const MAX_QUEUE_LENGTH = 1_000;
const CLOSE_GRACE_MS = 3 * MS_PER_SECOND;

class DeliveryError extends KeyedError {}

/** A znode's name can hold a password, as that of a Dubbo provider does. It may be encoded, or be quoted as a URL. */
const maskSecrets = (text: string): string => maskZnodeNames(text.includes('://') ? maskText(text) : text);

function maskAlertSecrets(alert: AlertTransition['alert']): AlertTransition['alert'] {
  const facts = Object.entries(alert.facts).map(
    ([name, value]) => [name, typeof value === 'string' ? maskSecrets(value) : value] as const,
  );
  return {
    ...alert,
    key: maskSecrets(alert.key),
    paths: alert.paths.map(maskSecrets),
    facts: Object.fromEntries(facts),
  };
}

/**
 * Builds the documented JSON payload that receivers get for an alert. Slack and Mattermost display its `text` field.
 */
export function toAlertMessage(ensemble: string, { state, atMs, alert }: AlertTransition) {
  const masked = maskAlertSecrets(alert);
  const { key, rule, code, severity, confidence, servers, paths, facts, sinceMs } = masked;
  const { title, why, next } = formatHealthFinding(masked);
  const duration = formatMetricValue(Math.max(0, atMs - sinceMs), 'ms');
  const summary =
    state === 'resolved'
      ? `Resolved after ${duration}: ${title}`
      : `${title}${formatConfidenceLabel(confidence)}${atMs > sinceMs ? ` (for ${duration})` : ''}. ${why} ${next}`;
  // Replace `<` with a similar character. Chat services treat <...> as a mention or link, and the text may contain
  // znode names, which are untrusted input.
  const text = toSingleLine(`${ensemble}: ${summary}`).replace(/<(?=[^\s=])/g, '‹');
  return {
    version: 1,
    ensemble,
    state,
    atMs,
    sinceMs,
    key,
    rule,
    code,
    severity,
    confidence,
    servers,
    paths,
    facts,
    title,
    why,
    next,
    view: chooseViewToInvestigateFinding(alert),
    source: facts['product'] === 'keeper' ? null : getHealthCheckDocsUrl(rule),
    text,
  };
}

export type AlertMessage = ReturnType<typeof toAlertMessage>;

export interface AlertReceiver {
  readonly id: string;
  /** A display name that contains no secrets. */
  readonly name: string;
  /** Whether it gets only the text, so that waiting alerts can share a message. */
  readonly isChat?: boolean;
  send(message: AlertMessage): Promise<void>;
}

/** Returns the environment variables that are passed to an alert command. */
export function toAlertEnvironmentVariables({
  ensemble,
  state,
  rule,
  severity,
  title,
  text,
}: AlertMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries({ ensemble, state, rule, severity, title, text }).map(([name, value]) => [
      `ZOOSCOPE_ALERT_${name.toUpperCase()}`,
      toSingleLine(value),
    ]),
  );
}

function createWebhookReceiver(name: string, webhook: Webhook, messenger: AlertSender, clock: Clock): AlertReceiver {
  return {
    id: formatWebhook(webhook),
    name,
    isChat: webhook.format !== 'json',
    async send(message) {
      const signer = { nowMs: clock.wallMs(), hmacSha256: messenger.hmacSha256 };
      const { url, body } = buildWebhookRequest(webhook, message, signer);
      const failure = findWebhookDeliveryFailure(webhook, await messenger.post(url, body));
      if (failure !== null) throw new DeliveryError(failure);
    },
  };
}

/** Creates a receiver for each webhook and command in the rules. */
export function createAlertReceivers(
  { webhooks, commands }: AlertRulesConfig,
  messenger: AlertSender,
  clock: Clock,
): AlertReceiver[] {
  return [
    ...webhooks
      .flatMap((text) => parseWebhook(text) ?? [])
      .map((webhook, index) => {
        // Number the webhooks to tell them apart. Several webhooks can share a host, and the rest of the URL is secret.
        const position = webhooks.length > 1 ? `#${index + 1} ` : '';
        return createWebhookReceiver(`webhook ${position}${getWebhookHost(webhook)}`, webhook, messenger, clock);
      }),
    ...commands.map((id): AlertReceiver => ({
      id,
      name: `command ${id}`,
      send: (message) => messenger.run(id, JSON.stringify(message), toAlertEnvironmentVariables(message)),
    })),
  ];
}

/**
 * Makes one delivery attempt.
 *
 * @returns The reason why delivery failed, or null on success.
 */
const sendOnce = (receiver: AlertReceiver, message: AlertMessage): Promise<KeyedMessage | null> =>
  receiver.send(message).then(
    () => null,
    (error: unknown) => prefixMessage(receiver.name, getErrorText(error)),
  );

/**
 * Sends a test alert to each receiver.
 *
 * @returns The names of the receivers that accepted the alert, and a message for each delivery that failed.
 */
export async function sendTestAlerts(
  receivers: readonly AlertReceiver[],
  ensemble: string,
  atMs: number,
): Promise<TestDeliveryResult> {
  const alert = {
    ...createHealthFinding('test', 'info'),
    key: 'test',
    rule: 'test',
    sinceMs: atMs,
    silentUntilMs: null,
  };
  const message = toAlertMessage(ensemble, { state: 'firing', atMs, alert });
  const results = await Promise.all(receivers.map((receiver) => sendOnce(receiver, message)));
  return {
    delivered: receivers.filter((_, index) => results[index] === null).map(({ name }) => name),
    failures: results.filter((failure) => failure !== null),
  };
}

/** Removes the next message from a queue. For a chat, it has the texts of as many alerts as fit. */
function takeMessage(receiver: AlertReceiver, queue: AlertMessage[]): AlertMessage | undefined {
  const [first] = queue;
  return first !== undefined && receiver.isChat ? { ...first, text: takeChatText(queue) } : queue.shift();
}

/** Keeps a queue of alerts for each receiver, and makes up to four attempts to deliver each alert. */
export class AlertOutbox {
  readonly #clock: Clock;
  readonly #chatRate: ChatRateLimiter;
  readonly #onAttempt: (receiver: AlertReceiver, failure: KeyedMessage | null) => void;
  readonly #queues = new Map<string, AlertMessage[]>();
  readonly #cancel = createCancelSource();
  #drained = Promise.resolve();

  /** @param onAttempt Called after each delivery attempt, with null if it succeeded. */
  constructor(
    clock: Clock,
    chatRate: ChatRateLimiter,
    onAttempt: (receiver: AlertReceiver, failure: KeyedMessage | null) => void,
  ) {
    this.#clock = clock;
    this.#chatRate = chatRate;
    this.#onAttempt = onAttempt;
  }

  send(receivers: readonly AlertReceiver[], message: AlertMessage): void {
    for (const receiver of receivers) {
      const queue = this.#queues.get(receiver.id);
      if (queue === undefined)
        this.#drained = Promise.all([this.#drained, this.#drain(receiver, [message])]).then(() => undefined);
      else if (queue.push(message) > MAX_QUEUE_LENGTH) queue.shift();
    }
  }

  /** Waits up to CLOSE_GRACE_MS for pending deliveries. Nothing is sent after that. */
  async close(): Promise<void> {
    if (this.#queues.size > 0) await withTimeout(this.#clock, CLOSE_GRACE_MS, undefined, () => this.#drained, null);
    this.#cancel.cancel();
  }

  async #drain(receiver: AlertReceiver, queue: AlertMessage[]): Promise<void> {
    this.#queues.set(receiver.id, queue);
    while (queue.length > 0 && !this.#cancel.signal.aborted) await this.#deliverNext(receiver, queue);
    this.#queues.delete(receiver.id);
  }

  async #deliverNext(receiver: AlertReceiver, queue: AlertMessage[]): Promise<void> {
    const { signal } = this.#cancel;
    let message: AlertMessage | undefined;

    for (const retryMs of [...RETRY_DELAYS_MS, null]) {
      if (receiver.isChat) await this.#chatRate.waitForTurn(receiver.id, signal);
      // The message is taken after the wait, so that it includes the alerts that have arrived meanwhile.
      message ??= takeMessage(receiver, queue);
      if (message === undefined || signal.aborted) return;

      const failure = await sendOnce(receiver, message);
      this.#onAttempt(receiver, failure);
      if (failure === null || retryMs === null) return;
      await cancellableSleep(this.#clock, retryMs, signal).catch(() => undefined);
    }
  }
}
