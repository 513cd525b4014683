/**
 * Ties together the health monitor of an open connection, its stored metrics and rules, and its alert outbox. A disk
 * failure never prevents an alert.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { Logger } from '../../../core/base/logger.ts';
import { errorMessage } from '../../../core/base/thrown.ts';
import type { ClusterStatus } from '../../../app/contract/cluster.ts';
import type { MonitorState } from '../contract.ts';
import { CancelledError } from '../../../core/model/errors.ts';
import { formatRules, parseRules, problemText } from '../core/rules/rules-file.ts';
import { DEFAULT_RULES, type Rules } from '../core/rules/rules.ts';
import { MINUTE, SECOND } from '../core/units.ts';
import type { RoundReader } from '../../../app/service/cluster/cluster-service.ts';
import type { Tell } from '../../../app/service/context.ts';
import type { MonitoringPorts } from './ports.ts';
import { Monitor } from './monitor.ts';
import { messageOf, Outbox, receiversOf } from './outbox.ts';
import { StoredTimeline } from './stored-timeline.ts';
import type { MonitorTarget } from './target.ts';

/** A poll that arrives sooner than this after the last one is ignored, which limits the number of samples per day. */
const SPACING_MS = 4 * SECOND;
/** The poll interval while a rule is violated but its alert has not fired yet, so that the alert fires on time. */
const ALERT_MS = 10 * SECOND;

export interface MonitoredParts extends MonitoringPorts {
  readonly connectionId: string;
  /** The prefix of this connection's file names. */
  readonly key: string;
  readonly target: () => MonitorTarget;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly tell: Tell;
}

type Trouble = MonitorState['troubles'][number];

export class MonitoredConnection implements RoundReader {
  readonly monitor: Monitor;
  readonly stored: StoredTimeline;
  /** Resolves when the stored rules and history have been loaded. It never rejects. */
  readonly loaded: Promise<unknown>;
  readonly #parts: MonitoredParts;
  readonly #outbox: Outbox;
  readonly #troubles = new Map<string, Trouble>();
  #busy = false;

  /** @param previousClosed Resolves when the previous user of the same files has finished writing them. */
  constructor(parts: MonitoredParts, after: Promise<unknown>) {
    this.#parts = parts;
    this.monitor = new Monitor(parts.target, DEFAULT_RULES, parts.logger);
    this.stored = new StoredTimeline(parts.folder, parts.key);
    this.#outbox = new Outbox(parts.clock, ({ id }, reason) => {
      if (reason === null) this.#troubles.delete(`to ${id}`);
      else this.#troubles.set(`to ${id}`, { part: 'delivery', reason });
      this.changed();
    });
    this.loaded = after.then(() =>
      Promise.all([this.#loadRules().catch(this.#noting('rules')), this.stored.load().catch(this.#noting('history'))]),
    );
  }

  state(): MonitorState {
    const {
      alarms: { firing, pending },
      last,
      rules,
      withoutFigures,
      unmeasured,
    } = this.monitor;
    return {
      connectionId: this.#parts.connectionId,
      atMs: last?.sample.atMs ?? null,
      alarms: firing,
      pending,
      withoutFigures,
      unmeasured,
      quietSinceMs: last === null || firing.length > 0 ? null : this.stored.timeline.quietSinceMs(),
      rules: formatRules(rules, false),
      troubles: [...this.#troubles.values()],
    };
  }

  /** Sends the current state to the renderer. */
  changed(): void {
    this.#parts.tell('health.changed', this.state());
  }

  everyMs(): number {
    return this.monitor.alarms.pending.length > 0 ? ALERT_MS : MINUTE;
  }

  async take(status: ClusterStatus): Promise<void> {
    const { connectionId, target, messenger, clock, logger, tell } = this.#parts;
    if (this.#busy || Math.abs(status.atMs - (this.monitor.last?.sample.atMs ?? -Infinity)) < SPACING_MS) return;
    this.#busy = true;
    try {
      await this.loaded;
      const { evidence, events, news } = await this.monitor.take(status);
      void this.stored
        .add(evidence.sample, events)
        .then((written) => written && this.#troubles.delete('history'), this.#noting('history'));
      this.changed();
      for (const each of news) {
        tell('health.news', { connectionId, desktop: this.monitor.rules.desktop, news: each });
        this.#outbox.send(receiversOf(this.monitor.rules, messenger, clock), messageOf(target().name, each));
      }
    } catch (error) {
      if (!(error instanceof CancelledError)) logger.log('error', 'a round could not be judged', { error });
    } finally {
      this.#busy = false;
    }
  }

  /**
   * Stores and applies new rules.
   *
   * @throws UsageError (FileFailed), in which case the old rules stay in effect.
   */
  async saveRules(rules: Rules): Promise<void> {
    const { folder, key, clock } = this.#parts;
    // Back up a rules file that failed to parse, because its lines may come from a newer release.
    if (this.#troubles.has('rules'))
      await folder.log(`${key}.rules-${clock.wallMs()}.bad`).replace(await this.#ruleLines());
    await folder.log(`${key}.rules`).replace(formatRules(rules, false).trimEnd().split('\n'));
    for (const name of this.#troubles.keys()) if (name !== 'history') this.#troubles.delete(name);
    await this.monitor.setRules(rules);
    this.changed();
  }

  /** Stops monitoring and writes any pending samples. It never rejects. */
  async close(): Promise<void> {
    await Promise.allSettled([this.#outbox.close(), this.monitor.close(), this.loaded.then(() => this.stored.flush())]);
  }

  async #ruleLines(): Promise<string[]> {
    const lines: string[] = [];
    for await (const line of this.#parts.folder.log(`${this.#parts.key}.rules`).read()) lines.push(line);
    return lines;
  }

  async #loadRules(): Promise<void> {
    const {
      rules,
      problems: [problem],
    } = parseRules((await this.#ruleLines()).join('\n'));
    await this.monitor.setRules(rules);
    if (problem !== undefined) this.#noting('rules')(problemText(problem));
  }

  #noting(part: Trouble['part']): (error: unknown) => void {
    return (error) => void this.#troubles.set(part, { part, reason: errorMessage(error) });
  }
}
