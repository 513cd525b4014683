/** An ensemble's health over time: its figures, its alarms, the rules behind them, and the check-up. */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { command } from '../../app/contract/define.ts';
import { Finding } from '../../app/contract/finding.ts';
import { Count } from '../../app/contract/shapes.ts';

/** A finding about servers, or with none about the whole ensemble. The facts `value` and `limit` are in the fact `unit`. */
export const HealthFinding = v.object({
  ...v.pick(Finding, ['code', 'tone', 'confidence', 'facts', 'paths']).entries,
  servers: v.array(v.string()),
});
export type HealthFinding = v.InferOutput<typeof HealthFinding>;

/** A finding that has lasted as long as its rule asks. */
export const Alarm = v.object({
  ...HealthFinding.entries,
  /** The same for as long as it lasts. */
  key: v.string(),
  rule: v.string(),
  sinceMs: v.number(),
  /** Nobody is told of it until then. */
  silentUntilMs: v.nullable(v.number()),
});
export type Alarm = v.InferOutput<typeof Alarm>;

export const AlarmNews = v.object({ state: v.picklist(['firing', 'resolved']), atMs: v.number(), alarm: Alarm });
export type AlarmNews = v.InferOutput<typeof AlarmNews>;

/** Events that older releases stored have no confidence. Their evidence was not checked, so they open as inferred. */
const StoredFinding = v.object({
  ...HealthFinding.entries,
  confidence: v.optional(v.picklist(CONFIDENCE_LEVELS), 'inferred'),
});

/** Something that happened, on the same time as the figures. */
export const HealthEvent = v.variant('kind', [
  v.object({ kind: v.picklist(['down', 'back', 'rejoined']), atMs: v.number(), server: v.string() }),
  v.object({ kind: v.literal('election'), atMs: v.number(), server: v.string(), leaderlessMs: v.nullable(v.number()) }),
  v.object({ kind: v.picklist(['firing', 'resolved']), atMs: v.number(), finding: StoredFinding }),
  v.object({
    kind: v.literal('majorityLost'),
    atMs: v.number(),
    confidence: v.optional(v.picklist(CONFIDENCE_LEVELS), 'inferred'),
  }),
  v.object({ kind: v.literal('job'), atMs: v.number(), job: v.string() }),
]);
export type HealthEvent = v.InferOutput<typeof HealthEvent>;

/** The figures between two moments. */
export const HealthSpan = v.object({
  fromMs: v.number(),
  toMs: v.number(),
  servers: v.array(v.string()),
  /** `joined`: there is no gap in the readings before it. `leader`: null for none, empty where it is not known. */
  points: v.array(
    v.object({ atMs: v.number(), joined: v.boolean(), leader: v.nullable(v.string()), epoch: v.nullable(v.number()) }),
  ),
  /** By metric, server and point. A metric that no server told is left out. */
  lines: v.record(v.string(), v.array(v.array(v.nullable(v.number())))),
  events: v.array(HealthEvent),
});
export type HealthSpan = v.InferOutput<typeof HealthSpan>;

export const MonitorState = v.object({
  connectionId: v.string(),
  /** Of the last reading. */
  atMs: v.nullable(v.number()),
  /** Read without a gap and without an alarm since then. */
  quietSinceMs: v.nullable(v.number()),
  alarms: v.array(Alarm),
  /** Beyond a limit, and not yet for long enough. */
  pending: v.array(Alarm),
  /** Servers that keep their figures to themselves. */
  withoutFigures: v.array(v.string()),
  /** Enabled rules that cannot fire, because no server reports their metric. */
  unmeasured: v.array(v.string()),
  /** As a file of rules has them. */
  rules: v.string(),
  /** What does not work of the monitoring itself; `reason` is English. */
  troubles: v.array(v.object({ part: v.picklist(['history', 'rules', 'delivery']), reason: v.string() })),
});
export type MonitorState = v.InferOutput<typeof MonitorState>;

export const CheckupPoint = v.object({
  point: v.string(),
  /** The worst tone of its findings, where it has some. */
  state: v.picklist(['wrong', 'risky', 'note', 'fine', 'unknown']),
  /** Why it is unknown. */
  reason: v.optional(
    v.picklist([
      'noSession',
      'nodes',
      'tooLarge',
      'members',
      'noServer',
      'oneServer',
      'partial',
      'untold',
      'unreported',
      'release',
      'keeper',
      'idle',
      'epoch',
      'zxid',
      'otherPort',
      'advisories',
    ]),
  ),
  /** What the check needs: four-letter commands for the reasons `untold` and `unreported`, or a version for `release`. */
  needs: v.optional(v.string()),
  /** Of its result: the strongest of its worst findings, or how well a pass is supported. */
  confidence: v.picklist(CONFIDENCE_LEVELS),
  findings: v.array(HealthFinding),
});
export type CheckupPoint = v.InferOutput<typeof CheckupPoint>;

export const Checkup = v.object({ atMs: v.number(), requests: Count, points: v.array(CheckupPoint) });
export type Checkup = v.InferOutput<typeof Checkup>;

const connectionId = v.string();

export const monitoringCommands = {
  'health.state': command('read', v.object({ connectionId }), MonitorState),
  /** From what is kept; no server is asked. */
  'health.span': command(
    'read',
    v.object({
      connectionId,
      fromMs: v.number(),
      toMs: v.number(),
      pointsMax: v.pipe(Count, v.minValue(1), v.maxValue(100_000)),
    }),
    HealthSpan,
  ),
  'health.check': command('read', v.object({ connectionId }), Checkup),
  /** Replaces the rules of a saved connection. One that is read-only runs no probe, whatever they say. */
  'health.saveRules': command('admin', v.object({ connectionId, rules: v.string() }), v.null()),
  /** Sends a test to the receivers of these rules. Gives what failed, in English. */
  'health.testDelivery': command('admin', v.object({ connectionId, rules: v.string() }), v.array(v.string())),
  /** `forMs` 0 ends a silence. */
  'health.silence': command('admin', v.object({ connectionId, key: v.string(), forMs: Count }), v.null()),
};

export const monitoringEvents = {
  'health.changed': MonitorState,
  'health.news': v.object({ connectionId, desktop: v.boolean(), news: AlarmNews }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof monitoringCommands> {}
  interface Events extends Readonly<typeof monitoringEvents> {}
}
