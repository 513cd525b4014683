/** The rules that hold without any set-up, and what a person may make of them. */

import type { Filter } from '../../../../core/filter/filter.ts';
import type { MetricName } from '../metrics.ts';
import { MINUTE, SECOND, type Unit } from '../units.ts';

/** Elections, errors and expired sessions are counted over this long. */
export const WINDOW_MS = 15 * MINUTE;

export interface RuleRow {
  readonly tone: 'wrong' | 'risky';
  /** So long it has to last. */
  readonly forMs: number;
  /** Left out: it is so or not. */
  readonly limit?: readonly [value: number, unit: Unit];
  /** The figure that is compared with the limit. */
  readonly metric?: MetricName;
  /** A lull that is no longer neither begins its duration anew nor ends its alarm. */
  readonly lullMs?: number;
  /** Rules whose alarm says the same better: beside theirs, its own is not raised. */
  readonly causes?: readonly string[];
}

const NOISY = { tone: 'wrong', lullMs: 20 * SECOND } as const;

/** Causes stand before their symptoms, and need less time. */
const TABLE = {
  unreachable: { tone: 'wrong', forMs: MINUTE },
  leader: { tone: 'wrong', forMs: 15 * SECOND },
  down: { tone: 'wrong', forMs: MINUTE },
  elections: { tone: 'wrong', forMs: 0, limit: [3, 'count'], metric: 'elections' },
  errors: { tone: 'wrong', forMs: 0, limit: [0, 'count'], metric: 'errors' },
  // The time of one, not their share of all time: a busy server with a good disk is in fsync nearly always.
  fsync: { ...NOISY, forMs: 2 * MINUTE, limit: [100, 'ms'], metric: 'fsync' },
  flood: { tone: 'risky', forMs: 2 * MINUTE, limit: [2_000, 'count'], lullMs: 40 * SECOND },
  outstanding: { ...NOISY, forMs: 3 * MINUTE, limit: [50, 'count'], metric: 'outstanding', causes: ['fsync', 'flood'] },
  latency: {
    ...NOISY,
    forMs: 3 * MINUTE,
    limit: [100, 'ms'],
    metric: 'latency',
    causes: ['fsync', 'flood', 'outstanding'],
  },
  lag: { ...NOISY, forMs: 2 * MINUTE, limit: [100, 'count'], metric: 'lag', causes: ['fsync'] },
  delivery: { tone: 'wrong', forMs: 30 * SECOND, limit: [SECOND, 'ms'], metric: 'probe' },
  packet: { tone: 'risky', forMs: 20 * SECOND, limit: [75, 'percent'], metric: 'packet', lullMs: WINDOW_MS },
  expired: { tone: 'risky', forMs: 0, limit: [50, 'count'], metric: 'expired' },
  descriptors: { tone: 'risky', forMs: MINUTE, limit: [85, 'percent'], metric: 'descriptors' },
  memory: { tone: 'risky', forMs: 15 * MINUTE, limit: [90, 'percent'], metric: 'memory' },
  connections: { tone: 'risky', forMs: 5 * MINUTE, limit: [10_000, 'count'], metric: 'connections' },
  watches: { tone: 'risky', forMs: 5 * MINUTE, limit: [1_000_000, 'count'], metric: 'watches' },
  nodes: { tone: 'risky', forMs: 5 * MINUTE, limit: [1_000_000, 'count'], metric: 'nodes' },
  data: { tone: 'risky', forMs: 5 * MINUTE, limit: [1e9, 'bytes'], metric: 'data' },
  disk: { tone: 'risky', forMs: 5 * MINUTE, limit: [50e9, 'bytes'], metric: 'disk' },
} as const satisfies Record<string, RuleRow>;

export type RuleName = keyof typeof TABLE;
export const RULES: Readonly<Record<RuleName, RuleRow>> = TABLE;
export const RULE_NAMES = Object.keys(TABLE) as readonly RuleName[];
/** Their alarms say what the sentence on an ensemble's health says, too. */
export const AVAILABILITY_RULES: readonly string[] = ['unreachable', 'leader', 'down'];

export interface RuleSetting {
  readonly on: boolean;
  readonly limit: number;
  readonly forMs: number;
}

/** What has to hold of the nodes below a path. */
export interface PathRule {
  /** Its line, which is also its name. */
  readonly text: string;
  readonly path: string;
  /** False: only the children. */
  readonly deep: boolean;
  readonly demand: 'only' | 'never' | 'at least' | 'at most';
  /** 0 for `only` and `never`. */
  readonly count: number;
  readonly filter: Filter;
  readonly forMs: number;
}

/** Everything that a file of rules says. */
export interface Rules {
  readonly settings: Readonly<Record<RuleName, RuleSetting>>;
  readonly paths: readonly PathRule[];
  /** The node below which the probe may write; null: it may not. */
  readonly probe: string | null;
  readonly desktop: boolean;
  /** Each as `formatWebhook` writes it. */
  readonly webhooks: readonly string[];
  /** Names of programs in the folder for them. */
  readonly commands: readonly string[];
}

const defaultOf = ({ limit, forMs }: RuleRow): RuleSetting => ({ on: true, limit: limit?.[0] ?? 0, forMs });

export const DEFAULT_RULES: Rules = {
  settings: Object.fromEntries(RULE_NAMES.map((name) => [name, defaultOf(RULES[name])])) as Rules['settings'],
  paths: [],
  probe: null,
  desktop: true,
  webhooks: [],
  commands: [],
};
