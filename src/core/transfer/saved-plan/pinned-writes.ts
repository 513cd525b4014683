/** Ties the writes of a job to the plan that it has compared with the file, because it reads both sides again. */

import type { Acl } from '../../model/acl.ts';
import { hashAcl, hashNodeData } from '../hashes.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { failAsChanged } from '../values/keep-ignored.ts';
import { getZnodeVersionKey } from '../write/before-images.ts';
import type { ExtendedJob } from '../write/extensions.ts';
import type { NodeWriteStrategy, WriteStrategyResult } from '../write/strategy.ts';

const CHANGED = 'the znode or its source changed after the plan was checked';

/** Identifies the write of a znode, and the state that it replaces. */
function toToken({ run }: ExtendedJob, choice: WriteStrategyResult | null, current: NodeRecord | null): string {
  const { tools } = run.deps;
  const { action = 'none', differences = [] } = choice?.decision ?? {};
  const want = action === 'create' || action === 'change' ? choice?.want : null;
  const writesData = action === 'create' || differences.includes('data');
  return JSON.stringify([
    action,
    current && getZnodeVersionKey(current),
    want && writesData && [want.data?.length, hashNodeData(tools, want.data)],
    want && differences.includes('acl') && hashAcl(tools, want.acl ?? []),
  ]);
}

const toCreateToken = ({ run }: ExtendedJob, { kind, ttlMs }: NodeRecord, acl: readonly Acl[]): string =>
  `${kind} ${ttlMs} ${hashAcl(run.deps.tools, acl)}`;

export class PinnedWrites {
  readonly #tokens = new Map<string, string>();
  readonly #versions = new Map<string, string>();
  readonly #createTokens = new Map<string, string>();

  /** Wraps the strategy of the plan. */
  record(job: ExtendedJob, strategy: NodeWriteStrategy, isListed: (path: string) => boolean): NodeWriteStrategy {
    return {
      ...strategy,
      choose: (path, a, b, isOwnChange) => {
        const choice = strategy.choose(path, a, b, isOwnChange);
        if (!isListed(path)) return choice;

        const current = asNodeRecord(b);
        this.#tokens.set(path, toToken(job, choice, current));
        if (current !== null) this.#versions.set(path, getZnodeVersionKey(current));
        return choice;
      },
      reviewCreate: (path, planned, want, acl, source) => {
        this.#createTokens.set(path, toCreateToken(job, want, acl));
        return strategy.reviewCreate?.(path, planned, want, acl, source) ?? planned;
      },
    };
  }

  /** Wraps the strategy of the writes. A failure ends a transaction before it is sent. */
  enforce(job: ExtendedJob, strategy: NodeWriteStrategy, isListed: (path: string) => boolean): NodeWriteStrategy {
    return {
      ...strategy,
      choose: (path, a, b, isOwnChange) => {
        const choice = strategy.choose(path, a, b, isOwnChange);
        if (!isListed(path) || isOwnChange || (choice === null && b === null)) return choice;

        const current = asNodeRecord(b);
        // Another job may have applied the same plan meanwhile. At the old version, the source has lost its change.
        const isRewritten = current !== null && getZnodeVersionKey(current) !== this.#versions.get(path);
        if (choice?.decision.action === 'same' && isRewritten) return choice;
        return toToken(job, choice, current) === this.#tokens.get(path) ? choice : failAsChanged(CHANGED, b === null);
      },
      reviewCreate: (path, planned, want, acl, source) => {
        const report = strategy.reviewCreate?.(path, planned, want, acl, source) ?? planned;
        const isAsPlanned = this.#createTokens.get(path) === toCreateToken(job, want, acl);
        return isAsPlanned ? report : { ...report, action: 'fail', reason: 'changed', message: CHANGED };
      },
    };
  }
}
