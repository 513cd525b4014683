/**
 * Prints the output of `zooscope monitor`: events and alerts as they occur, and a status line. With `--json`, everything
 * is printed as JSON lines.
 */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import type { HealthEvent } from '../contract.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import type { EnsembleHealth } from '#core/model/ensemble-health.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import {
  HEALTH_METRIC_NAMES,
  HEALTH_METRICS,
  aggregateAcrossServers,
  getMetricValueFromSample,
  type HealthMetricName,
} from '../core/metrics.ts';
import type { AlertTracker } from '../core/rules/alert-tracker.ts';
import type { AlertRuleInput } from '../core/rules/violations.ts';
import { formatMetricValue } from '../core/units.ts';
import {
  deriveEnsembleStatus,
  isEnsembleLeaderless,
  isEnsembleUnreachable,
} from '#app/ensemble/core/ensemble-status.ts';
import {
  describeUnidentifiedFaults,
  isServerUnavailable,
  listUnidentifiedServers,
  MEMBER_STATE_LABELS,
} from '#app/ensemble/core/member-state.ts';
import { toEnsemblePollResult } from '#app/ensemble/core/poll-result.ts';
import { formatLocalDateTime } from '#platform/runtime/local-time.ts';
import type { HealthPollResult } from '../service/health-monitor.ts';
import { toAlertMessage, type AlertMessage } from '../service/alert-outbox.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { createOutputGate, warnAboutOutputGap } from '#app/shared/cli/output-gate.ts';

const CLEAR_LINE = '\r\u001b[K';
const STATUS_LINE_METRICS: readonly (readonly [HealthMetricName, string])[] = [
  ['latency', 'latency'],
  ['requests', 'requests/s'],
  ['outstanding', 'outstanding'],
  ['lag', 'lag'],
  ['probe', 'probe'],
  ['connections', 'connections'],
  ['nodes', 'znodes'],
];

function formatEvent(event: HealthEvent): string | null {
  switch (event.kind) {
    case 'down':
      return `${event.server} stopped responding`;
    case 'outside':
      return `${event.server} is ${MEMBER_STATE_LABELS.noQuorum}`;
    case 'readOnly':
      return `${event.server} is ${MEMBER_STATE_LABELS.readOnly}`;
    case 'back':
      return `${event.server} recovered`;
    case 'rejoined':
      return `${event.server} restarted or rejoined the ensemble`;
    case 'unreachable':
      return 'no server is reachable from here. Either this computer’s link has failed, or the ensemble is down';
    case 'reachable':
      return 'the ensemble is reachable again';
    case 'majorityLost':
      return `the ensemble lost its quorum and cannot accept writes${formatConfidenceLabel(event.confidence)}`;
    case 'election':
      return `${event.server || 'another server'} was elected leader${event.leaderlessMs === null ? '' : ` after ${formatMetricValue(event.leaderlessMs, 'ms')} without a leader`}`;
    default:
      return null;
  }
}

function formatAlert({ state, severity, confidence, title, why, next, sinceMs, atMs }: AlertMessage): string {
  if (state === 'resolved') return `RESOLVED after ${formatMetricValue(atMs - sinceMs, 'ms')}: ${title}`;
  return `ALERT (${severity}) since ${formatLocalDateTime(sinceMs).slice(11)}: ${title}${formatConfidenceLabel(confidence)}\n    ${why}\n    ${next}`;
}

function formatUpCount({ verdict, confidence, up, all }: EnsembleHealth): string {
  switch (verdict) {
    case 'none':
    case 'singleDown':
    case 'singleHangs':
      return 'no server is reachable from here';
    case 'mute':
      return `${up} of ${all} responding, state unknown`;
    case 'singleMute':
      return '1 of 1 responding, state unknown';
    case 'adrift':
    case 'singleLeaderless':
    case 'singleReadOnly':
      return 'state of the quorum unknown';
    case 'electing':
    case 'stopped':
      return `${up} of ${all} running${formatConfidenceLabel(confidence)}`;
    case 'member':
      return 'server online, state of other members unknown';
    default:
      return `${verdict === 'atLeast' ? 'at least ' : ''}${up} of ${all} online${formatConfidenceLabel(confidence)}`;
  }
}

function formatEnsembleState(
  { health, states, sample, status }: AlertRuleInput,
  { firing, pending }: AlertTracker,
): string {
  const formatRuleList = (label: string, list: typeof firing): string[] =>
    list.length === 0 ? [] : [`${label}: ${[...new Set(list.map(({ rule }) => rule))].join(' ')}`];
  const leader =
    sample.leader === null
      ? ['no leader']
      : sample.leader === '' || health.all === 1
        ? []
        : [`leader ${sample.leader}`];
  const unhealthy = [...(health.verdict === 'none' ? [] : states)].filter(
    ([, state]) => state !== 'up' && state !== 'unknown',
  );
  return [
    formatUpCount(health),
    ...(firing.length === 0 ? ['no alerts'] : formatRuleList('alerts', firing)),
    ...formatRuleList('pending', pending),
    ...unhealthy.map(([server, state]) => `${server} ${MEMBER_STATE_LABELS[state]}`),
    ...describeUnidentifiedFaults(health.verdict === 'none' ? [] : listUnidentifiedServers(status)).map((text) =>
      text.replace(/^A /, 'a '),
    ),
    ...leader,
  ].join(', ');
}

function formatMetrics({ sample }: AlertRuleInput): string {
  return STATUS_LINE_METRICS.map(([metric, label]) => {
    const value = aggregateAcrossServers(
      metric,
      sample.servers.map((server) => getMetricValueFromSample(sample, server, metric)),
      -1,
    );
    return Number.isNaN(value) ? '' : `, ${label} ${formatMetricValue(value, HEALTH_METRICS[metric].unit)}`;
  }).join('');
}

/**
 * Prints monitoring results. On a terminal, the status line is rewritten in place. In a file or pipe, it is printed
 * when the state changes, and otherwise once a minute.
 */
export class HealthMonitorOutput {
  /** True if the reader has closed standard output, as `| head` does. */
  isClosed = false;
  readonly #stdout: NodeJS.WriteStream;
  readonly #json: boolean;
  readonly #ensemble: { readonly name: string; readonly requests: number };
  readonly #admitReading: () => boolean;
  #lineOpen = false;
  #lastPrinted = { summary: '', atMs: 0 };
  #previousStates: AlertRuleInput['states'] = new Map();

  constructor(
    stdout: NodeJS.WriteStream,
    json: boolean,
    ensemble: { readonly name: string; readonly requests: number },
  ) {
    this.#stdout = stdout.on('error', () => (this.isClosed = true));
    this.#json = json;
    this.#ensemble = ensemble;
    this.#admitReading = createOutputGate(stdout, (gap) => {
      warnAboutOutputGap(gap, 'reading');
      if (json) stdout.write(toJsonOutputLine({ type: 'outputGap', ...gap }));
    });
  }

  /**
   * Prints the result of one poll.
   *
   * @param printEverySample Whether to print a separate status line for every sample.
   */
  print(outcome: HealthPollResult, alerts: AlertTracker, printEverySample: boolean): void {
    if (!this.#admitReading()) return;
    const messages = outcome.notifications.map((change) => toAlertMessage(this.#ensemble.name, change));
    this.#stdout.write(
      this.#json
        ? this.#formatJson(outcome, messages, alerts)
        : this.#formatText(outcome, messages, alerts, printEverySample),
    );
  }

  /** Ends the status line. Call this before writing anything else to the terminal. */
  endLine(): void {
    if (this.#lineOpen) this.#stdout.write('\n');
    this.#lineOpen = false;
  }

  #formatText(
    { evidence, events }: HealthPollResult,
    messages: readonly AlertMessage[],
    alerts: AlertTracker,
    printEverySample: boolean,
  ): string {
    const { atMs } = evidence.sample;
    const lines = [
      ...events.flatMap((event) => formatEvent(event) ?? []).map(toSingleLine),
      ...messages.map(formatAlert),
    ]
      .map((line) => `${formatLocalDateTime(atMs)} ${line}\n`)
      .join('');
    const stateSummary = formatEnsembleState(evidence, alerts);
    const status = toSingleLine(`${formatLocalDateTime(atMs)} ${stateSummary}${formatMetrics(evidence)}`);
    if (this.#stdout.isTTY && !printEverySample) {
      this.#lineOpen = true;
      return CLEAR_LINE + lines + status.slice(11).slice(0, (this.#stdout.columns || 80) - 1);
    }
    if (
      !printEverySample &&
      stateSummary === this.#lastPrinted.summary &&
      Math.abs(atMs - this.#lastPrinted.atMs) < MS_PER_MINUTE
    )
      return lines;
    this.#lastPrinted = { summary: stateSummary, atMs };
    return `${lines}${status}\n`;
  }

  /**
   * Scripts wait for `down` and `back`, so JSON has them even while no server is reachable. The history and the text
   * output omit those, because the cause may be this computer's link.
   */
  #listServerChanges({ sample: { atMs }, health, states }: AlertRuleInput): object[] {
    const previous = this.#previousStates;
    this.#previousStates = states;
    const doubt = isEnsembleUnreachable(health) && { confidence: 'unknown' };
    return [...states].flatMap(([server, state]) => {
      const isGone = isServerUnavailable(state);
      if (!previous.has(server) || isServerUnavailable(previous.get(server)) === isGone) return [];
      return [{ kind: isGone ? 'down' : 'back', atMs, server, ...doubt }];
    });
  }

  #formatJson(
    { evidence, events }: HealthPollResult,
    messages: readonly AlertMessage[],
    { firing, pending }: AlertTracker,
  ): string {
    const { sample, status, health, states } = evidence;
    const servers = status.servers.map(({ server, role, zxid }) => ({
      server,
      // The manual defines `state` as `memberState` without the read-only mode.
      state: states.get(server) === 'readOnly' ? 'up' : states.get(server),
      memberState: states.get(server),
      role,
      zxid,
      ...Object.fromEntries(
        HEALTH_METRIC_NAMES.map((metric) => [metric, getMetricValueFromSample(sample, server, metric)]),
      ),
    }));
    const sampleRecord = {
      type: 'reading',
      atMs: sample.atMs,
      reachable: !isEnsembleUnreachable(health),
      up: health.up,
      voters: health.all,
      confidence: health.confidence,
      quorum: deriveEnsembleStatus(toEnsemblePollResult(status, undefined)).quorum,
      leader: isEnsembleLeaderless(health) ? null : sample.leader,
      epoch: sample.epoch,
      alarms: firing.map(({ key }) => key),
      pending: pending.map(({ key }) => key),
      requestsSent: this.#ensemble.requests,
      servers,
      unidentified: listUnidentifiedServers(status),
    };
    const eventRecords = [
      ...this.#listServerChanges(evidence),
      ...events.filter((event) => !('finding' in event) && event.kind !== 'down' && event.kind !== 'back'),
    ].map((event) => ({ type: 'event', ...event }));
    return [sampleRecord, ...eventRecords, ...messages.map((message) => ({ type: 'alarm', ...message }))]
      .map(toJsonOutputLine)
      .join('');
  }
}
