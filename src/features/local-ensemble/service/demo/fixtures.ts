/**
 * Defines the demo clients that use the sample tree, and the timing of their actions. All times are in milliseconds.
 */

/** A range from an inclusive minimum to an exclusive maximum. */
export type NumberRange = readonly [number, number];

/**
 * A demo client that joins a lock, an election or a service with an ephemeral sequential znode, as the Curator and
 * kazoo recipes do.
 */
export interface DemoParticipant {
  readonly folder: string;
  /** The prefix of the znode's name. The server appends the sequence number. */
  readonly prefix: string;
  /** The data of the znode. */
  readonly text: string;
  /** Whether the client waits until its znode is first in the queue. If so, `holdMs` is counted from that moment. */
  readonly waitsForTurn: boolean;
  readonly holdMs: NumberRange;
  /** How long the client waits after leaving before it joins again. */
  readonly absenceMs: NumberRange;
}

/** Formats JSON in the same style as the sample tree. */
const toSampleJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

const createWorker = (number: number): DemoParticipant => ({
  folder: '/locks/nightly-report',
  prefix: 'lock-',
  text: `worker-${number}`,
  waitsForTurn: true,
  holdMs: [15_000, 30_000],
  absenceMs: [1_000, 4_000],
});
const createScheduler = (letter: string): DemoParticipant => ({
  folder: '/election',
  prefix: 'candidate-',
  text: `scheduler-${letter}`,
  waitsForTurn: true,
  holdMs: [90_000, 180_000],
  absenceMs: [2_000, 5_000],
});
const createServiceInstance = (service: string, metadata: object): DemoParticipant => ({
  folder: `/services/${service}`,
  prefix: 'instance-',
  text: toSampleJson(metadata),
  waitsForTurn: false,
  holdMs: [120_000, 240_000],
  absenceMs: [4_000, 8_000],
});

export const DEMO_PARTICIPANTS: readonly DemoParticipant[] = [
  createWorker(1),
  createWorker(2),
  createWorker(3),
  createScheduler('a'),
  createScheduler('b'),
  createServiceInstance('catalogue', { address: '10.0.0.11', port: 8080, zone: 'a', weight: 100 }),
  createServiceInstance('catalogue', { address: '10.0.0.12', port: 8080, zone: 'b', weight: 100 }),
  createServiceInstance('payment', { address: '10.0.1.21', port: 9090, zone: 'a', weight: 50 }),
];

export const DEMO_QUEUE = {
  folder: '/queue',
  prefix: 'job-',
  /** The znode data of the jobs that the producer creates. The consumer removes only jobs with this data. */
  jobs: [
    { job: 'resize', image: 'a.png' },
    { job: 'resize', image: 'b.png' },
    { job: 'index', document: 42 },
  ].map(toSampleJson),
  /** The consumer always leaves the minimum number of jobs in the queue, and the producer never exceeds the maximum. */
  minJobs: 1,
  maxJobs: 6,
  intervalMs: [6_000, 10_000] as NumberRange,
} as const;

export const DEMO_RATE_LIMIT_SETTING = {
  path: '/config/app/rate-limit',
  /** Matches the values that the demo writes. Any other value was written by another client and is not overwritten. */
  valuePattern: /^\d+ requests per second$/,
  lowest: 80,
  highest: 200,
  intervalMs: [5_000, 10_000] as NumberRange,
} as const;
