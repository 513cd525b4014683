/** Describes a delete plan for the confirmation dialog. */

import { sumLargeValueBytes } from '#core/model/saving.ts';
import type { DeletePreview } from '../contract/deletion.ts';
import type { DeletePlan } from './delete-plan.ts';
import type { DeleteScanResult } from './delete-scan.ts';

const MAX_SAMPLE_NODES = 200;
const MAX_LISTED_UNREADABLE = 1_000;

export function summarizeDeletePlan(plan: DeletePlan, scan: DeleteScanResult): Omit<DeletePreview, 'path' | 'token'> {
  const { nodes, unsavable, noArchive } = plan;
  const largeValueBytes = sumLargeValueBytes(nodes);
  return {
    nodes: scan.truncated ? scan.found : nodes.length,
    undeletable: plan.undeletable.length,
    unseen: nodes.filter((node) => node.version < 0).length,
    bytes: nodes.reduce((total, node) => total + node.dataLength, 0),
    ephemerals: nodes.filter((node) => node.ephemeral).length,
    ...(unsavable.length > 0 && { unsavable: unsavable.length }),
    ...(largeValueBytes > 0 && { largeValueBytes }),
    ...(noArchive && { noArchive }),
    unreadable: scan.unreadable.slice(0, MAX_LISTED_UNREADABLE),
    truncated: scan.truncated,
    sample: nodes
      .slice(0, MAX_SAMPLE_NODES)
      .map(({ path, ephemeral, dataLength, version }) => ({ path, ephemeral, dataLength, version })),
  };
}
