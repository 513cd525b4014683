/**
 * Lets the caller of an import or a copy take part in its passes. `--patch`, `--ignore-field` and saved plans work this
 * way, so that other jobs load no parser.
 */

import type { JobNodeResult, LiveSubtreeRef, SubtreeRef } from '../api.ts';
import type { TransferJobRun } from '../run.ts';
import type { ZnodePairStream } from '../walk/pairs.ts';
import type { NodeWriteStrategy } from './strategy.ts';

export interface ExtendedJob {
  /** The run of the job, or that of one of its plans. */
  readonly run: TransferJobRun;
  readonly from: SubtreeRef;
  readonly to: LiveSubtreeRef;
  readonly copiesAcls: boolean;
  /** Whether the job makes only the writes that the user has selected in a review. */
  readonly isReviewed: boolean;
}

export interface WritePassHooks {
  /** Sees the pairs before the strategy does, and may replace their sources. */
  observe?(pairs: ZnodePairStream): ZnodePairStream;
  /** Wraps the strategy inside all guards, so that a write which it drops raises no hazard. */
  limit?(strategy: NodeWriteStrategy): NodeWriteStrategy;
  /** Wraps the strategy like a guard. */
  guard?(strategy: NodeWriteStrategy): NodeWriteStrategy;
  /** Sees each reported result, and may add details to it. */
  inspectResult?(item: JobNodeResult): JobNodeResult;
  /** Called after a complete pass. It may throw to end the job. */
  finish?(): Promise<void>;
}

export interface WriteExtension {
  /** Called once, before the first pass. It may throw to end the job. */
  prepare?(job: ExtendedJob): Promise<void>;
  beginPass(job: ExtendedJob): WritePassHooks;
}

declare module '../api.ts' {
  interface WriteExtensionFields {
    /** A command with extensions always plans before it writes. */
    readonly extensions?: readonly WriteExtension[] | undefined;
  }
}

/** Begins a pass of all extensions. Each one sees the results of those before it. */
export function beginExtendedPass(extensions: readonly WriteExtension[], job: ExtendedJob): Required<WritePassHooks> {
  const passes = extensions.map((extension) => extension.beginPass(job));
  return {
    observe: (pairs) => passes.reduce((stream, pass) => pass.observe?.(stream) ?? stream, pairs),
    limit: (strategy) => passes.reduce((inner, pass) => pass.limit?.(inner) ?? inner, strategy),
    guard: (strategy) => passes.reduce((inner, pass) => pass.guard?.(inner) ?? inner, strategy),
    inspectResult: (item) => passes.reduce((result, pass) => pass.inspectResult?.(result) ?? result, item),
    async finish() {
      for (const pass of passes) await pass.finish?.();
    },
  };
}
