/** Ties the writes of a job to the plan that it has compared with the file, because it reads both sides again. */

import { hashAcl, hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import { asNodeRecord } from '../source.ts';
import { getZnodeVersionKey } from '../write/before-images.ts';
import {
  failAsChanged,
  isCreate,
  refuseCreate,
  type CreateStep,
  type WriteRule,
  type ZnodeStep,
} from '../write/step.ts';

const CHANGED = 'the znode or its source changed after the plan was checked';

/** The ACL of a new znode is chosen between these two rules. */
interface PinRules {
  readonly limit: WriteRule;
  readonly guard: WriteRule;
}

/** Identifies the write of a znode, and the state that it replaces. */
function toToken(tools: TransferPlatformUtils, step: ZnodeStep): string {
  const { action, differences } = step;
  const current = asNodeRecord(step.target);
  const want = action === 'create' || action === 'change' ? step.want : null;
  const writesData = action === 'create' || differences.includes('data');
  return JSON.stringify([
    action,
    current && getZnodeVersionKey(current),
    want && writesData && [want.data?.length, hashNodeData(tools, want.data)],
    want && differences.includes('acl') && hashAcl(tools, want.acl ?? []),
  ]);
}

const toCreateToken = (tools: TransferPlatformUtils, { want, newAcl }: CreateStep): string =>
  `${want.kind} ${want.ttlMs} ${hashAcl(tools, newAcl.acl)}`;

export class PinnedWrites {
  readonly #tokens = new Map<string, string>();
  readonly #versions = new Map<string, string>();
  readonly #createTokens = new Map<string, string>();

  /** Returns the rules of the plan. */
  record(tools: TransferPlatformUtils, isListed: (path: string) => boolean): PinRules {
    return {
      limit: (step) => {
        if (!isListed(step.path)) return step;

        const current = asNodeRecord(step.target);
        this.#tokens.set(step.path, toToken(tools, step));
        if (current !== null) this.#versions.set(step.path, getZnodeVersionKey(current));
        return step;
      },
      guard: (step) => {
        if (isCreate(step)) this.#createTokens.set(step.path, toCreateToken(tools, step));
        return step;
      },
    };
  }

  /** Returns the rules of the writes. A failure ends a transaction before it is sent. */
  enforce(tools: TransferPlatformUtils, isListed: (path: string) => boolean): PinRules {
    return {
      limit: (step) => {
        const { path, action, target } = step;
        if (!isListed(path) || step.isOwnChange || (action === 'none' && target === null)) return step;

        const current = asNodeRecord(target);
        // Another job may have applied the same plan meanwhile. At the old version, the source has lost its change.
        const isRewritten = current !== null && getZnodeVersionKey(current) !== this.#versions.get(path);
        if (action === 'same' && isRewritten) return step;
        return toToken(tools, step) === this.#tokens.get(path) ? step : failAsChanged(step, CHANGED, target === null);
      },
      guard: (step) => {
        const isChanged = isCreate(step) && this.#createTokens.get(step.path) !== toCreateToken(tools, step);
        return isChanged ? refuseCreate(step, 'fail', { reason: 'changed', message: CHANGED }) : step;
      },
    };
  }
}
