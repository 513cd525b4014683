/**
 * Reports the arguments of `--ignore-field` that match nothing, or more than they may be meant to. Only the end of a
 * whole pass can tell.
 */

import { LIST_SEPARATOR } from '../../model/ignored-fields.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { MAX_SUGGESTIONS } from '../findings.ts';
import type { TransferJobRun } from '../run.ts';
import type { IgnoredFieldsKeeper } from '../values/ports.ts';
import type { StepReader } from './show-steps.ts';
import { changesValue } from './step.ts';

export class UnmatchedFieldCheck {
  readonly #keeper: IgnoredFieldsKeeper;
  /** For each argument, the first znode that it nearly names, and the first suggestions. */
  readonly #nearMisses = new Map<string, { readonly path: string; readonly suggestions: Set<string> }>();
  /** The keys that match only the end of a kept znode's path, by that path. */
  readonly #partialMatches = new Map<string, readonly string[]>();

  constructor(keeper: IgnoredFieldsKeeper) {
    this.#keeper = keeper;
  }

  readonly read: StepReader = (step) => {
    const partialKeys = step.findings.ignored?.partialKeys;
    if (partialKeys !== undefined) this.#partialMatches.set(step.path, partialKeys);
    if (!changesValue(step.action, step)) return;

    for (const { argument, suggestion } of step.findings.nearMisses ?? []) {
      const { suggestions } = this.#nearMisses.getOrInsert(argument, { path: step.path, suggestions: new Set() });
      if (suggestions.size <= MAX_SUGGESTIONS) suggestions.add(suggestion);
    }
  };

  /** A pipeline may pass one list to many services, so an argument that resembles no changed setting only warns. */
  finish(dryRun: TransferJobRun, job: TransferJobRun, root: string): void {
    const unmatched = this.#keeper.listUnmatched();
    const misses = [...this.#nearMisses].filter(([argument]) => unmatched.includes(argument));

    for (const [path, ofZnode] of Map.groupBy(misses, ([, each]) => each.path)) {
      const details = ofZnode.map(([argument, { suggestions }]) => describeNearMiss(argument, [...suggestions]));
      dryRun.hazards.raise('writesIgnoredField', toAbsolutePath(root, path), details.join('. '));
    }

    // Beside `server/port`, the znode `management/server/port` is probably another setting, which should be written.
    for (const [path, keys] of this.#partialMatches) {
      if (!keys.every(this.#keeper.beginsAtRoot)) continue;

      const detail = `${keys[0]} also matches this znode; use /:${keys[0]} to write it, or add /${path}:* to keep it`;
      dryRun.hazards.raise('writesIgnoredField', toAbsolutePath(root, path), detail);
    }

    for (const { report } of new Set([dryRun, job])) {
      for (const argument of unmatched) report.warn('unmatchedField', argument);
      for (const path of this.#partialMatches.keys()) report.warn('keptByKeyEnd', toAbsolutePath(root, path));
    }
  }
}

/** Advice that names only some of the settings would leave the others unprotected. */
function describeNearMiss(argument: string, suggestions: readonly string[]): string {
  const problem = `${argument} matches nothing`;
  if (LIST_SEPARATOR.test(argument.trim())) return `${problem}; give each key its own --ignore-field`;
  if (suggestions.length === 1) return `${problem}; use ${suggestions[0]}`;

  const more = suggestions.length > MAX_SUGGESTIONS ? ' and the others like them, which --dry-run --patch lists' : '';
  return `${problem}; give one --ignore-field for each of ${suggestions.slice(0, MAX_SUGGESTIONS).join(', ')}${more}`;
}
