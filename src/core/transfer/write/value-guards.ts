/** Runs the guards that examine the value of a write. They may be slow, so a job checks each changed value only once. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { cancellableSleep } from '../../tasks/cancel.ts';
import type { ValueWrite } from '../../values/syntax/broken-value.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { TransferPlatformUtils, ValueGuard, ValueHazard } from '../ports.ts';
import { isSameNodeData } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { addWarnings, isCreate, overwritesData, type WriteRule } from './step.ts';

/** Parsing must not block the window's backend, or the session's pings. */
const MAX_BUSY_MS = 40;

export const guardSyntax: ValueGuard = async (write, tools) => (await tools.loadSyntaxCheck())(write);

export const guardSecrets: ValueGuard = async ({ path, data, previous }, tools) => {
  if (data === null || previous === null) return null;

  const replacesSecret = await tools.loadSecretCheck();
  return replacesSecret(path, data, previous) ? { kind: 'replacesSecret' } : null;
};

/** Adds `CHANGEME` to `guardSecrets`. That is also a real default, so a stored value that has it is no mistake. */
export const guardTypedSecrets: ValueGuard = async (write, tools) => {
  const { path, data, previous } = write;
  if (data === null || previous === null) return null;

  const replacesSecret = await tools.loadChangeMeCheck();
  return replacesSecret(path, data, previous) ? { kind: 'replacesSecret' } : guardSecrets(write, tools);
};

export class ValueChecks {
  readonly #guards: readonly ValueGuard[];
  readonly #root: string;
  readonly #overwrites: boolean;
  /** The hazards by relative path. */
  readonly #found = new Map<string, ValueHazard[]>();
  #hasSeenAll = false;

  /** @param overwrites Whether the job changes existing znodes. */
  constructor(guards: readonly ValueGuard[], root: string, overwrites: boolean) {
    this.#guards = guards;
    this.#root = root;
    this.#overwrites = overwrites;
  }

  /** Checks the values of the first complete pass. Later passes use its results. */
  async *observe(run: TransferJobRun, pairs: ZnodePairStream): ZnodePairStream {
    if (this.#hasSeenAll) return yield* pairs;

    const { clock, tools } = run.deps;
    for await (const batch of pairs) {
      let busySinceMs = clock.monotonicMs();
      for (const pair of batch) {
        const write = this.#toWrite(pair);
        if (write === null) continue;

        await this.#check(pair.path, write, tools);
        if (clock.monotonicMs() - busySinceMs < MAX_BUSY_MS) continue;

        await cancellableSleep(clock, 0, run.control.signal);
        busySinceMs = clock.monotonicMs();
      }
      yield batch;
    }
    this.#hasSeenAll = true;
  }

  /** Raises the hazards of the values that the job writes, and adds them to the warnings. */
  createRule(raise: RaiseHazardFn): WriteRule {
    return (step) => {
      const hazards = this.#found.get(step.path);
      if (hazards === undefined || !(isCreate(step) || overwritesData(step))) return step;

      for (const { kind, detail } of hazards) raise(kind, step.path, detail);
      return addWarnings(step, ...hazards.map(({ kind }) => kind));
    };
  }

  #toWrite({ path, a, b }: ZnodeEntryPair): ValueWrite | null {
    const source = asNodeRecord(a);
    const current = asNodeRecord(b);
    if (!source?.data?.length) return null;
    if (b !== null && (current === null || !this.#overwrites || isSameNodeData(source.data, current.data))) return null;

    return { path: toAbsolutePath(this.#root, path), data: source.data, previous: current?.data ?? null };
  }

  async #check(path: string, write: ValueWrite, tools: TransferPlatformUtils): Promise<void> {
    const hazards: ValueHazard[] = [];
    for (const guard of this.#guards) {
      const hazard = await guard(write, tools);
      if (hazard !== null) hazards.push(hazard);
    }
    if (hazards.length > 0) this.#found.set(path, hazards);
  }
}
