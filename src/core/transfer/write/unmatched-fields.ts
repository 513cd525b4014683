/** Reports the arguments of `--ignore-field` that match nothing, or more than they may be meant to. Only the end of a whole pass can tell. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { NearMiss } from '../findings.ts';
import type { TransferJobRun } from '../run.ts';
import type { IgnoredFieldsKeeper } from '../values/ports.ts';
import type { StepReader } from './show-steps.ts';
import { changesValue } from './step.ts';

export class UnmatchedFieldCheck {
  readonly #keeper: IgnoredFieldsKeeper;
  /** The first one of each argument. */
  readonly #nearMisses = new Map<string, NearMiss & { readonly path: string }>();
  readonly #partialMatches: string[] = [];

  constructor(keeper: IgnoredFieldsKeeper) {
    this.#keeper = keeper;
  }

  readonly read: StepReader = (step) => {
    if (step.findings.ignored?.isPartialMatch) this.#partialMatches.push(step.path);
    for (const each of changesValue(step.action, step) ? (step.findings.nearMisses ?? []) : [])
      this.#nearMisses.getOrInsert(each.argument, { ...each, path: step.path });
  };

  /** A pipeline may pass one list to many services, so an argument that resembles no changed setting only warns. */
  finish(dryRun: TransferJobRun, job: TransferJobRun, root: string): void {
    const unmatched = this.#keeper.listUnmatched();
    const misses = unmatched.flatMap((argument) => this.#nearMisses.get(argument) ?? []);

    for (const [path, ofZnode] of Map.groupBy(misses, (each) => each.path)) {
      const details = ofZnode.map(({ argument, suggestion }) => `${argument} matches nothing; use ${suggestion}`);
      dryRun.hazards.raise('writesIgnoredField', toAbsolutePath(root, path), details.join(', '));
    }

    for (const { report } of new Set([dryRun, job])) {
      for (const argument of unmatched) report.warn('unmatchedField', argument);
      for (const path of this.#partialMatches) report.warn('keptByKeyEnd', toAbsolutePath(root, path));
    }
  }
}
