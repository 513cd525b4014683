/** The extension points of comparisons. */

import type { TransferSourceOrTarget } from '../../jobs/contract/jobs.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';

export interface StoredComparisonSide {
  readonly id: string;
  readonly label: string;
  readonly side: TransferSourceOrTarget;
}

/** Each lists stored states of a subtree, which "Compare with" offers beside connections and files. */
export const storedSideProviders =
  defineExtensionPoint<(connectionId: string, path: string) => Promise<StoredComparisonSide[]>>();
