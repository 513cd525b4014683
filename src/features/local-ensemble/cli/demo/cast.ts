/** Who lives in the sample tree, and for how long each of them does what. Only data; times in ms. */

/** At least, and less than. */
export type Span = readonly [number, number];

/** One who stands somewhere with an ephemeral sequential node, as the recipes of Curator and kazoo do. */
export interface Standing {
  readonly folder: string;
  /** Of the node's name; its number comes from the server. */
  readonly prefix: string;
  /** What the node says. */
  readonly text: string;
  /** Whether it waits until nobody stands before it; only then its time begins. */
  readonly inTurn: boolean;
  readonly stays: Span;
  /** Before it comes again. */
  readonly away: Span;
}

/** As the sample tree writes JSON. */
const asJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

const worker = (number: number): Standing => ({
  folder: '/locks/nightly-report',
  prefix: 'lock-',
  text: `worker-${number}`,
  inTurn: true,
  stays: [15_000, 30_000],
  away: [1_000, 4_000],
});
const scheduler = (letter: string): Standing => ({
  folder: '/election',
  prefix: 'candidate-',
  text: `scheduler-${letter}`,
  inTurn: true,
  stays: [90_000, 180_000],
  away: [2_000, 5_000],
});
const instance = (service: string, facts: object): Standing => ({
  folder: `/services/${service}`,
  prefix: 'instance-',
  text: asJson(facts),
  inTurn: false,
  stays: [120_000, 240_000],
  away: [4_000, 8_000],
});

export const STANDING: readonly Standing[] = [
  worker(1),
  worker(2),
  worker(3),
  scheduler('a'),
  scheduler('b'),
  instance('catalogue', { address: '10.0.0.11', port: 8080, zone: 'a', weight: 100 }),
  instance('catalogue', { address: '10.0.0.12', port: 8080, zone: 'b', weight: 100 }),
  instance('payment', { address: '10.0.1.21', port: 9090, zone: 'a', weight: 50 }),
];

export const QUEUE = {
  folder: '/queue',
  prefix: 'job-',
  /** Nothing else is taken out. */
  jobs: [
    { job: 'resize', image: 'a.png' },
    { job: 'resize', image: 'b.png' },
    { job: 'index', document: 42 },
  ].map(asJson),
  /** So many always wait, and never more. */
  atLeast: 1,
  atMost: 6,
  every: [6_000, 10_000] as Span,
} as const;

export const SETTING = {
  path: '/config/app/rate-limit',
  /** Another text was written by somebody, and stays. */
  form: /^\d+ requests per second$/,
  lowest: 80,
  highest: 200,
  every: [5_000, 10_000] as Span,
} as const;
