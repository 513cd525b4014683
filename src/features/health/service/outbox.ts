/**
 * Delivers alerts to webhooks and commands. Each receiver gets its alerts in order, a failing receiver does not delay
 * the others, and every failure is reported.
 */

import type { Clock } from '../../../core/base/clock.ts';
import { errorMessage } from '../../../core/base/thrown.ts';
import type { AlarmNews } from '../contract.ts';
import { formatConfidenceLabel } from '../../../core/model/confidence.ts';
import { oneLine } from '../../../core/model/visible-text.ts';
import { findingOf } from '../core/rules/breaches.ts';
import type { Rules } from '../core/rules/rules.ts';
import { formatValue, MINUTE, SECOND } from '../core/units.ts';
import { buildWebhookRequest } from '../core/webhooks/request.ts';
import { findDeliveryFailure } from '../core/webhooks/response.ts';
import { formatWebhook, getWebhookHost, parseWebhook, type Webhook } from '../core/webhooks/webhook.ts';
import { findingText, sourceOf, viewOf } from '../core/messages/wording.ts';
import { createCancel, pause, withTimeout } from '../../../core/tasks/cancel.ts';
import type { Messenger } from './ports.ts';

const AGAIN_AFTER_MS = [5 * SECOND, 30 * SECOND, 2 * MINUTE];
const WAITING_MAX = 100;
const LAST_CHANCE_MS = 3 * SECOND;

class DeliveryError extends Error {}

/**
 * Builds the documented JSON payload that receivers get for an alert. Slack and Mattermost display its `text` field.
 */
export function messageOf(ensemble: string, { state, atMs, alarm }: AlarmNews) {
  const { key, rule, code, tone, confidence, servers, paths, facts, sinceMs } = alarm;
  const { title, why, next } = findingText(alarm);
  const lasted = formatValue(Math.max(0, atMs - sinceMs), 'ms');
  const says =
    state === 'resolved'
      ? `over after ${lasted}: ${title}`
      : `${title}${formatConfidenceLabel(confidence)}${atMs > sinceMs ? ` (for ${lasted})` : ''}. ${why} ${next}`;
  // Chat services treat <...> as a mention or link, and znode names are untrusted input.
  const text = oneLine(`${ensemble}: ${says}`).replace(/<(?=[^\s=])/g, '‹');
  return {
    version: 1,
    ensemble,
    state,
    atMs,
    sinceMs,
    key,
    rule,
    code,
    tone,
    confidence,
    servers,
    paths,
    facts,
    title,
    why,
    next,
    view: viewOf(alarm),
    source: facts['product'] === 'keeper' ? null : sourceOf(rule),
    text,
  };
}

export type AlarmMessage = ReturnType<typeof messageOf>;

export interface Receiver {
  readonly id: string;
  /** A display name that contains no secrets. */
  readonly name: string;
  send(message: AlarmMessage): Promise<void>;
}

/** Returns the environment variables that are passed to an alert command. */
export function environmentOf({ ensemble, state, rule, tone, title, text }: AlarmMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries({ ensemble, state, rule, tone, title, text }).map(([name, value]) => [
      `ZOOSCOPE_ALARM_${name.toUpperCase()}`,
      oneLine(value),
    ]),
  );
}

function createWebhookReceiver(name: string, webhook: Webhook, messenger: Messenger, clock: Clock): Receiver {
  return {
    id: formatWebhook(webhook),
    name,
    async send(message) {
      const signer = { nowMs: clock.wallMs(), hmacSha256: messenger.hmacSha256 };
      const { url, body } = buildWebhookRequest(webhook, message, signer);
      const failure = findDeliveryFailure(webhook, await messenger.post(url, body));
      if (failure !== null) throw new DeliveryError(failure);
    },
  };
}

/** Creates a receiver for each webhook and command in the rules. */
export function receiversOf({ webhooks, commands }: Rules, messenger: Messenger, clock: Clock): Receiver[] {
  return [
    ...webhooks
      .flatMap((text) => parseWebhook(text) ?? [])
      .map((webhook, index) => {
        // Several bots can share a host, and the rest of a URL is secret, so the position identifies each.
        const position = webhooks.length > 1 ? `${index + 1} at ` : '';
        return createWebhookReceiver(`webhook ${position}${getWebhookHost(webhook)}`, webhook, messenger, clock);
      }),
    ...commands.map((id): Receiver => ({
      id,
      name: `command ${id}`,
      send: (message) => messenger.run(id, JSON.stringify(message), environmentOf(message)),
    })),
  ];
}

/** @returns The reason why delivery failed, or null on success. */
const sendOnce = (receiver: Receiver, message: AlarmMessage): Promise<string | null> =>
  receiver.send(message).then(
    () => null,
    (error: unknown) => oneLine(`${receiver.name}: ${errorMessage(error)}`),
  );

/**
 * Sends a test alert to each receiver.
 *
 * @returns A message for each delivery that failed.
 */
export async function testReceivers(receivers: readonly Receiver[], ensemble: string, atMs: number): Promise<string[]> {
  const alarm = { ...findingOf('test', 'note'), key: 'test', rule: 'test', sinceMs: atMs, silentUntilMs: null };
  const message = messageOf(ensemble, { state: 'firing', atMs, alarm });
  return (await Promise.all(receivers.map((receiver) => sendOnce(receiver, message)))).filter(
    (failure) => failure !== null,
  );
}

/** Keeps a queue of alerts for each receiver, and makes up to four attempts to deliver each alert. */
export class Outbox {
  readonly #clock: Clock;
  readonly #tried: (receiver: Receiver, failure: string | null) => void;
  readonly #queues = new Map<string, AlarmMessage[]>();
  readonly #cancel = createCancel();
  #drained = Promise.resolve();

  /** @param onAttempt Called after each delivery attempt, with null if it succeeded. */
  constructor(clock: Clock, tried: (receiver: Receiver, failure: string | null) => void) {
    this.#clock = clock;
    this.#tried = tried;
  }

  send(receivers: readonly Receiver[], message: AlarmMessage): void {
    for (const receiver of receivers) {
      const queue = this.#queues.get(receiver.id);
      if (queue === undefined)
        this.#drained = Promise.all([this.#drained, this.#drain(receiver, [message])]).then(() => undefined);
      else if (queue.push(message) > WAITING_MAX) queue.shift();
    }
  }

  /** Waits up to CLOSE_GRACE_MS for pending deliveries. Nothing is sent after that. */
  async close(): Promise<void> {
    if (this.#queues.size > 0) await withTimeout(this.#clock, LAST_CHANCE_MS, undefined, () => this.#drained, null);
    this.#cancel.cancel();
  }

  async #drain(receiver: Receiver, queue: AlarmMessage[]): Promise<void> {
    const { signal } = this.#cancel;
    this.#queues.set(receiver.id, queue);
    for (let message = queue.shift(); message !== undefined; message = queue.shift()) {
      for (let attempt = 0; !signal.aborted; attempt++) {
        const failure = await sendOnce(receiver, message);
        const waitMs = AGAIN_AFTER_MS[attempt];
        this.#tried(receiver, failure);
        if (failure === null || waitMs === undefined) break;
        await pause(this.#clock, waitMs, signal).catch(() => undefined);
      }
    }
    this.#queues.delete(receiver.id);
  }
}
