/** What `zooscope watch` prints: events and alarms as they come, and a status line; or all of it as JSON. */

import type { HealthEvent } from '../contract.ts';
import { formatConfidenceLabel } from '../../../core/model/confidence.ts';
import type { EnsembleHealth } from '../../../core/model/ensemble-health.ts';
import { oneLine } from '../../../core/model/visible-text.ts';
import { METRIC_NAMES, METRICS, overallOf, valueOf, type MetricName } from '../core/metrics.ts';
import type { Alarms } from '../core/rules/alarms.ts';
import type { Evidence } from '../core/rules/breaches.ts';
import { formatValue, MINUTE } from '../core/units.ts';
import { SERVER_STATES } from '../../../app/core/server-states.ts';
import { localClock } from '../../../platform/runtime/local-time.ts';
import type { Outcome } from '../service/monitor.ts';
import { messageOf, type AlarmMessage } from '../service/outbox.ts';
import { jsonLine } from '../../../app/cli/json.ts';

const CLEAR_LINE = '\r\u001b[K';
/** A reader that takes nothing must stop no alarm, and fill no memory. */
const UNREAD_BYTES_MAX = 1 << 20;
const IN_STATUS: readonly (readonly [MetricName, string])[] = [
  ['latency', 'latency'],
  ['requests', 'requests/s'],
  ['outstanding', 'waiting'],
  ['lag', 'lag'],
  ['probe', 'probe'],
  ['connections', 'connections'],
  ['nodes', 'nodes'],
];

function eventText(event: HealthEvent): string | null {
  switch (event.kind) {
    case 'down':
      return `${event.server} stopped answering`;
    case 'back':
      return `${event.server} answers again`;
    case 'rejoined':
      return `${event.server} has restarted or joined anew`;
    case 'majorityLost':
      return `the majority is lost: nothing can be written${formatConfidenceLabel(event.confidence)}`;
    case 'election':
      return `${event.server || 'another server'} leads now${event.leaderlessMs === null ? '' : `, after ${formatValue(event.leaderlessMs, 'ms')} without a leader`}`;
    default:
      return null;
  }
}

function alarmText({ state, tone, confidence, title, why, next, sinceMs, atMs }: AlarmMessage): string {
  if (state === 'resolved') return `OVER after ${formatValue(atMs - sinceMs, 'ms')}: ${title}`;
  return `ALARM (${tone}) since ${localClock(sinceMs).slice(11)}: ${title}${formatConfidenceLabel(confidence)}\n    ${why}\n    ${next}`;
}

function formatUpCount({ verdict, confidence, up, all }: EnsembleHealth): string {
  switch (verdict) {
    case 'mute':
      return `${up} of ${all} answer, state unknown`;
    case 'singleMute':
      return '1 of 1 answer, state unknown';
    case 'member':
      return 'up, other members unknown';
    default:
      return `${verdict === 'atLeast' ? 'at least ' : ''}${up} of ${all} up${formatConfidenceLabel(confidence)}`;
  }
}

function standingText({ health, states, sample }: Evidence, { firing, pending }: Alarms): string {
  const named = (label: string, list: typeof firing): string[] =>
    list.length === 0 ? [] : [`${label}: ${[...new Set(list.map(({ rule }) => rule))].join(' ')}`];
  const leader =
    sample.leader === null
      ? ['no leader']
      : sample.leader === '' || health.all === 1
        ? []
        : [`leader ${sample.leader}`];
  const troubled = [...states].filter(([, state]) => state !== 'up' && state !== 'unknown');
  return [
    formatUpCount(health),
    ...(firing.length === 0 ? ['no alarm'] : named('alarms', firing)),
    ...named('pending', pending),
    ...troubled.map(([server, state]) => `${server} ${SERVER_STATES[state]}`),
    ...leader,
  ].join(', ');
}

function figuresText({ sample }: Evidence): string {
  return IN_STATUS.map(([metric, label]) => {
    const value = overallOf(
      metric,
      sample.servers.map((server) => valueOf(sample, server, metric)),
      -1,
    );
    return Number.isNaN(value) ? '' : `, ${label} ${formatValue(value, METRICS[metric].unit)}`;
  }).join('');
}

/** On a terminal the status line is rewritten; into a file it goes when it says something new, and once a minute. */
export class FollowOutput {
  /** Nobody reads any more, as behind `| head`. */
  gone = false;
  readonly #stdout: NodeJS.WriteStream;
  readonly #json: boolean;
  readonly #ensemble: { readonly name: string; readonly requests: number };
  #lineOpen = false;
  #printed = { standing: '', atMs: 0 };

  constructor(
    stdout: NodeJS.WriteStream,
    json: boolean,
    ensemble: { readonly name: string; readonly requests: number },
  ) {
    this.#stdout = stdout.on('error', () => (this.gone = true));
    this.#json = json;
    this.#ensemble = ensemble;
  }

  /** @param each a line for every reading */
  print(outcome: Outcome, alarms: Alarms, each: boolean): void {
    if (this.#stdout.writableLength > UNREAD_BYTES_MAX) return;
    const messages = outcome.news.map((news) => messageOf(this.#ensemble.name, news));
    this.#stdout.write(
      this.#json ? this.#asJson(outcome, messages, alarms) : this.#asText(outcome, messages, alarms, each),
    );
  }

  /** Before something else is written to the terminal. */
  endLine(): void {
    if (this.#lineOpen) this.#stdout.write('\n');
    this.#lineOpen = false;
  }

  #asText({ evidence, events }: Outcome, messages: readonly AlarmMessage[], alarms: Alarms, each: boolean): string {
    const { atMs } = evidence.sample;
    const lines = [...events.flatMap((event) => eventText(event) ?? []).map(oneLine), ...messages.map(alarmText)]
      .map((line) => `${localClock(atMs)} ${line}\n`)
      .join('');
    const standing = standingText(evidence, alarms);
    const status = oneLine(`${localClock(atMs)} ${standing}${figuresText(evidence)}`);
    if (this.#stdout.isTTY && !each) {
      this.#lineOpen = true;
      return CLEAR_LINE + lines + status.slice(11).slice(0, (this.#stdout.columns || 80) - 1);
    }
    if (!each && standing === this.#printed.standing && Math.abs(atMs - this.#printed.atMs) < MINUTE) return lines;
    this.#printed = { standing, atMs };
    return `${lines}${status}\n`;
  }

  #asJson(
    { evidence: { sample, status, health, states }, events }: Outcome,
    messages: readonly AlarmMessage[],
    { firing, pending }: Alarms,
  ): string {
    const servers = status.servers.map(({ server, reach, role, zxid }) => ({
      server,
      reach,
      state: states.get(server),
      role,
      zxid,
      ...Object.fromEntries(METRIC_NAMES.map((metric) => [metric, valueOf(sample, server, metric)])),
    }));
    const reading = {
      type: 'reading',
      atMs: sample.atMs,
      up: health.up,
      voters: health.all,
      confidence: health.confidence,
      leader: sample.leader,
      epoch: sample.epoch,
      alarms: firing.map(({ key }) => key),
      pending: pending.map(({ key }) => key),
      requestsSent: this.#ensemble.requests,
      servers,
    };
    const happened = events.filter((event) => !('finding' in event)).map((event) => ({ type: 'event', ...event }));
    return [reading, ...happened, ...messages.map((message) => ({ type: 'alarm', ...message }))].map(jsonLine).join('');
  }
}
