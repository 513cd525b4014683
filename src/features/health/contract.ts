/** Defines the calls for health monitoring: metrics over time, alerts, alert rules and the health check. */

import * as v from 'valibot';
import { SEVERITIES } from '../../core/model/severity.ts';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { Finding } from '../../app/shared/contract/finding.ts';
import { CountSchema, KeyedMessageSchema } from '../../app/shared/contract/shapes.ts';

/**
 * A finding about the listed servers, or about the whole ensemble if `servers` is empty. `facts.unit` is the unit of
 * `facts.value` and `facts.limit`.
 */
export const HealthFinding = v.object({
  ...v.pick(Finding, ['code', 'severity', 'confidence', 'facts', 'paths']).entries,
  servers: v.array(v.string()),
  /** The keyed form of the fact `reason`, which the UI translates. It is not stored. */
  reasonKeyed: v.optional(KeyedMessageSchema),
});
export type HealthFinding = v.InferOutput<typeof HealthFinding>;

/** A finding that has persisted for the duration that its rule requires. */
export const HealthAlert = v.object({
  ...HealthFinding.entries,
  /** Identifies the alert for as long as it is firing. */
  key: v.string(),
  rule: v.string(),
  sinceMs: v.number(),
  /**
   * The time until which the alert is silenced, or null if it is not silenced. A silenced alert sends no notifications.
   */
  silentUntilMs: v.nullable(v.number()),
});
export type HealthAlert = v.InferOutput<typeof HealthAlert>;

export const AlertTransition = v.object({
  state: v.picklist(['firing', 'resolved']),
  atMs: v.number(),
  alert: HealthAlert,
});
export type AlertTransition = v.InferOutput<typeof AlertTransition>;

/**
 * A health finding as it is stored in an event. A finding without a `confidence` field was not verified,
 * so the default is `inferred`.
 */
const StoredFindingSchema = v.object({
  ...HealthFinding.entries,
  confidence: v.optional(v.picklist(CONFIDENCE_LEVELS), 'inferred'),
});

export const LeaderElection = v.object({
  kind: v.literal('election'),
  atMs: v.number(),
  server: v.string(),
  leaderlessMs: v.nullable(v.number()),
  /** The new epoch. It is missing for ClickHouse Keeper, and in some stored events. */
  epoch: v.optional(v.number()),
});
export type LeaderElection = v.InferOutput<typeof LeaderElection>;

/** An event that is shown on the same time axis as the metrics. */
export const HealthEvent = v.variant('kind', [
  v.object({
    kind: v.picklist(['down', 'outside', 'readOnly', 'back', 'rejoined']),
    atMs: v.number(),
    server: v.string(),
  }),
  /** The start and the end of a period in which no server was reachable from here. */
  v.object({ kind: v.picklist(['unreachable', 'reachable']), atMs: v.number() }),
  LeaderElection,
  v.object({ kind: v.picklist(['firing', 'resolved']), atMs: v.number(), finding: StoredFindingSchema }),
  v.object({
    kind: v.literal('majorityLost'),
    atMs: v.number(),
    confidence: v.optional(v.picklist(CONFIDENCE_LEVELS), 'inferred'),
  }),
  v.object({ kind: v.literal('job'), atMs: v.number(), job: v.string() }),
]);
export type HealthEvent = v.InferOutput<typeof HealthEvent>;

/** The metrics and events in a time range. */
export const HealthTimeSeries = v.object({
  fromMs: v.number(),
  toMs: v.number(),
  servers: v.array(v.string()),
  /**
   * One entry for each sample time. `joined` is false if there is a gap in the samples just before this entry. `leader`
   * is null if the ensemble had no leader, and an empty string if the leader is unknown.
   */
  points: v.array(
    v.object({ atMs: v.number(), joined: v.boolean(), leader: v.nullable(v.string()), epoch: v.nullable(v.number()) }),
  ),
  /** The values, indexed by metric, server and point. A metric that no server reported is omitted. */
  lines: v.record(v.string(), v.array(v.array(v.nullable(v.number())))),
  events: v.array(HealthEvent),
});
export type HealthTimeSeries = v.InferOutput<typeof HealthTimeSeries>;

export const HealthMonitorState = v.object({
  connectionId: v.string(),
  /** The time of the latest sample. */
  atMs: v.nullable(v.number()),
  /** The time since which the ensemble has been monitored without interruption and without any alert. */
  quietSinceMs: v.nullable(v.number()),
  /** The time of the latest recorded leader election. */
  lastElectionAtMs: v.optional(v.number()),
  alerts: v.array(HealthAlert),
  /** The alerts whose threshold is exceeded, but not yet for the required duration. */
  pending: v.array(HealthAlert),
  /** The servers that do not report their metrics. */
  serversWithoutMetrics: v.array(v.string()),
  /** Enabled rules that cannot fire, because no server reports their metric. */
  unmeasured: v.array(v.string()),
  /** The alert rules, in the format of a rules file. */
  rules: v.string(),
  /** The failures of the monitoring itself. */
  troubles: v.array(
    v.object({
      part: v.picklist(['history', 'rules', 'delivery']),
      reason: v.string(),
      reasonKeyed: v.optional(KeyedMessageSchema),
    }),
  ),
});
export type HealthMonitorState = v.InferOutput<typeof HealthMonitorState>;

/** The names of the receivers that accepted a test alert, and the errors of the other receivers. */
export const TestDeliveryResult = v.object({ delivered: v.array(v.string()), failures: v.array(KeyedMessageSchema) });
export type TestDeliveryResult = v.InferOutput<typeof TestDeliveryResult>;

export const FORECAST_KINDS = ['zxid', 'sequence', 'value', 'childList'] as const;
export type ForecastKind = (typeof FORECAST_KINDS)[number];

/** How close a counter or a size in bytes is to its limit, and when it will get there. */
export const Forecast = v.object({
  kind: v.picklist(FORECAST_KINDS),
  /** Null for the zxid counter. */
  path: v.nullable(v.string()),
  used: v.number(),
  /** Set for a child list that was not read. Its size is then derived from the number of children. */
  isSizeAssumed: v.optional(v.literal(true)),
  limit: v.number(),
  trend: v.picklist(['growing', 'flat', 'unknown']),
  ratePerSecond: v.nullable(v.number()),
  /** The length of the period over which the trend was measured. It ends at the time of the check. */
  periodMs: v.number(),
  /** Null if there is no steady growth, if the limit has been reached, or if it is more than ten years away. */
  remainingMs: v.nullable(v.number()),
  confidence: v.picklist(CONFIDENCE_LEVELS),
});
export type Forecast = v.InferOutput<typeof Forecast>;

export const HealthCheckResult = v.object({
  point: v.string(),
  /** The highest severity among the findings, or `ok` or `unknown` if there are none. */
  state: v.picklist([...SEVERITIES, 'ok', 'unknown']),
  /** Why `state` is `unknown`. */
  reason: v.optional(
    v.picklist([
      'noSession',
      'nodes',
      'tolerance',
      'members',
      'noServer',
      'oneServer',
      'partial',
      'sampled',
      'untold',
      'noReply',
      'unreported',
      'release',
      'keeper',
      'idle',
      'epoch',
      'zxid',
      'otherPort',
      'advisories',
      'evidence',
      'backupStarting',
      'backupUnread',
      'backupIdentity',
      'backupUncompared',
      'backupFreshness',
    ]),
  ),
  /**
   * What the check would need to reach a result. If `reason` is `untold`, `noReply` or `unreported`, this field lists
   * four-letter commands. If `reason` is `release`, it holds the minimum ZooKeeper version.
   */
  needs: v.optional(v.string()),
  /** Why the check has not seen all the znodes that it is about. It explains an unknown state better than `reason`. */
  incomplete: v.optional(IncompleteSchema),
  /**
   * The confidence that `state` is correct. If the check has findings, only the most severe findings are considered,
   * and the highest of their confidence levels is used.
   */
  confidence: v.picklist(CONFIDENCE_LEVELS),
  findings: v.array(HealthFinding),
  /** The backup's last verified restore, and the zxid that it reached. An export has no zxid. */
  verified: v.optional(v.object({ atMs: v.number(), ageMs: v.number(), zxid: v.nullable(v.string()) })),
  /** Present only for the checks that forecast a limit. */
  forecasts: v.optional(v.array(Forecast)),
});
export type HealthCheckResult = v.InferOutput<typeof HealthCheckResult>;

export const HealthCheckReport = v.object({
  atMs: v.number(),
  requests: CountSchema,
  points: v.array(HealthCheckResult),
});
export type HealthCheckReport = v.InferOutput<typeof HealthCheckReport>;

const connectionId = v.string();

export const healthCommands = {
  'health.state': defineCommand('read', v.object({ connectionId }), HealthMonitorState),
  /** Returns a time range of the stored metrics without querying any server. */
  'health.span': defineCommand(
    'read',
    v.object({
      connectionId,
      fromMs: v.number(),
      toMs: v.number(),
      pointsMax: v.pipe(CountSchema, v.minValue(1), v.maxValue(100_000)),
    }),
    HealthTimeSeries,
  ),
  /** Returns the stored leader elections, newest first, without querying any server. */
  'health.elections': defineCommand('read', v.object({ connectionId }), v.array(LeaderElection)),
  'health.check': defineCommand('read', v.object({ connectionId }), HealthCheckReport),
  /**
   * Replaces the alert rules of a saved connection. A read-only connection never runs the write probe, even if a rule
   * enables it.
   */
  'health.saveRules': defineCommand('admin', v.object({ connectionId, rules: v.string() }), v.null()),
  /** Sends a test notification to the receivers in these rules. The errors are returned untranslated. */
  'health.testDelivery': defineCommand('admin', v.object({ connectionId, rules: v.string() }), TestDeliveryResult),
  /** Silences an alert for `forMs`. Zero ends the silence. */
  'health.silence': defineCommand('admin', v.object({ connectionId, key: v.string(), forMs: CountSchema }), v.null()),
};

export const healthEvents = {
  'health.changed': HealthMonitorState,
  'health.alertChanged': v.object({ connectionId, desktop: v.boolean(), transition: AlertTransition }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof healthCommands> {}
  interface Events extends Readonly<typeof healthEvents> {}
}
