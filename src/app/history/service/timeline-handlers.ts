/** Handles the call that reads one source of a znode's timeline. */

import { hasMaskedDigest } from '#core/model/acl.ts';
import { hashAcl, hashNodeData } from '#core/transfer/hashes.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { timelineCommands, TimelineRecord } from '../contract/timeline.ts';
import { createQueryRunner, type HistoryDeps, type TimelineQuery } from './history-source.ts';

function addHashes(tools: TransferPlatformUtils, record: TimelineRecord): TimelineRecord {
  if (record.kind !== 'state' && record.kind !== 'txn') return record;
  const { data, acl } = record;
  return {
    ...record,
    ...(data !== undefined && { dataHash: hashNodeData(tools, data) }),
    ...(acl !== undefined && !hasMaskedDigest(acl) && { aclHash: hashAcl(tools, acl) }),
  };
}

export function createTimelineHandlers(deps: HistoryDeps): CommandHandlersFor<keyof typeof timelineCommands> {
  const { ports, emit, historySources } = deps;
  const run = createQueryRunner(deps);

  return {
    'history.readZnodeRecords': ({ connectionId, path, source, before }, call) => {
      async function read(query: TimelineQuery) {
        const page = (await historySources.get(source)?.readZnode({ ...query, before })) ?? { records: [], notes: [] };
        return { ...page, records: page.records.map((record) => addHashes(ports.transfer.tools, record)) };
      }
      const onProgress = (fraction: number): void => emit('history.searchProgress', { connectionId, path, fraction });
      return run({ connectionId, path }, call.signal, read, onProgress);
    },
  };
}
