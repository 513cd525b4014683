/** Collects the steps of a running connection test, and emits each step when it starts and when it ends. */

import type { Clock } from '../../../core/base/clock.ts';
import type { TestSaid, TestStep } from '../../contract/connections.ts';
import type { Failure } from '../../contract/shapes.ts';
import type { CertificateReport } from '../../../core/model/certificate.ts';

type Step = TestStep['step'];

export interface Ending {
  readonly outcome: 'ok' | 'warning' | 'failed' | 'skipped';
  readonly said?: TestSaid;
  readonly detail?: string;
  readonly failure?: Failure;
  readonly certificate?: CertificateReport;
}

export class ProbeReport {
  readonly #clock: Clock;
  readonly #tell: (index: number, step: TestStep) => void;
  readonly #steps: TestStep[] = [];

  constructor(clock: Clock, tell: (index: number, step: TestStep) => void) {
    this.#clock = clock;
    this.#tell = tell;
  }

  get steps(): TestStep[] {
    return [...this.#steps];
  }

  /** Runs one step. If `work` throws, the error propagates and the step remains marked as running. */
  async run(step: Step, server: string | null, work: () => Promise<Ending>): Promise<Ending> {
    const index = this.#steps.length;
    const startedMs = this.#clock.monotonicMs();
    this.#put(index, { step, server, outcome: 'running', said: null, detail: '', failure: null, tookMs: null });
    const ending = await work();
    this.#put(index, { ...lineOf(step, server, ending), tookMs: this.#clock.monotonicMs() - startedMs });
    return ending;
  }

  /** Replaces the result of the most recent step with this name. */
  correct(step: Step, ending: Ending): void {
    const index = this.#steps.findLastIndex((line) => line.step === step);
    this.#put(index, { ...lineOf(step, null, ending), tookMs: null });
  }

  /** Records a step as skipped, with the reason. */
  skip(step: Step, server: string | null, why: TestSaid['key']): void {
    this.#put(this.#steps.length, {
      ...lineOf(step, server, { outcome: 'skipped', said: { key: why, values: {} } }),
      tookMs: null,
    });
  }

  #put(index: number, step: TestStep): void {
    this.#steps[index] = step;
    this.#tell(index, step);
  }
}

function lineOf(
  step: Step,
  server: string | null,
  { outcome, said, detail, failure, certificate }: Ending,
): Omit<TestStep, 'tookMs'> {
  const shown =
    certificate === undefined
      ? {}
      : {
          certificate: {
            ...certificate,
            chain: certificate.chain.map((each) => ({ ...each, names: [...each.names] })),
          },
        };
  return { step, server, outcome, said: said ?? null, detail: detail ?? '', failure: failure ?? null, ...shown };
}
