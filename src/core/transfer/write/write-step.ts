/**
 * Creates the plan step for one write. The step includes a function that reads the znode again after a conflict or a
 * lost reply.
 */

import { NO_FINDINGS } from '../findings.ts';
import type { NodeRecord } from '../record.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { getZnodeVersionKey } from './before-images.ts';
import type { NodeWriteOperation } from './perform-write.ts';
import type { NodeWriteReport, WriteStep } from './plan.ts';
import type { WritePlannerOptions } from './planner-options.ts';
import { decideWriteRetry } from './recheck.ts';
import { refreshUpdate, replanWrite, type ReplannedWrite } from './replan.ts';

type StepRole = Partial<Pick<WriteStep, 'leads' | 'second' | 'free' | 'finalAcl' | 'counter' | 'findings'>>;

/** Whether the znode is still as the plan expects it, so that a write that was never applied may be sent again. */
function isAsPlanned(step: WriteStep, expected: NodeRecord | null, now: ZnodeRecordOrSkippedEntry | null): boolean {
  if (now === null || isSkippedEntry(now)) return false;
  if (expected === null) return step.second && now.stat?.aversion === 0;
  return getZnodeVersionKey(now) === getZnodeVersionKey(expected);
}

export function createWriteStep(
  options: Pick<WritePlannerOptions, 'root' | 'strategy' | 'rules' | 'look' | 'inspectAgain'>,
  relative: string,
  act: NodeWriteOperation,
  note: NodeWriteReport,
  former: NodeRecord | null,
  role: StepRole = {},
): WriteStep {
  const path = toAbsolutePath(options.root, relative);
  // If the znode is read again after a conflict, its old data is not compared. Drop that data to save memory.
  const seen = former === null ? null : { ...former, data: null };
  const bytes =
    act.kind === 'create' ? (act.want.data?.length ?? 0) : act.kind === 'change' ? (act.data?.value?.length ?? 0) : 0;
  const step: WriteStep = {
    kind: 'write',
    relative,
    path,
    act,
    note,
    bytes,
    czxid: former?.stat?.czxid ?? null,
    findings: NO_FINDINGS,
    leads: false,
    free: false,
    second: false,
    imaged: former === null ? null : getZnodeVersionKey(former),
    ...role,
    recheck: async (lost) => {
      const { act: tried } = step;
      const now = await options.look(path, relative, tried.kind !== 'change' || tried.data !== null);
      // A retry may have sent only the data, but that data still needs the planned ACL.
      const wanted = tried.kind === 'change' && act.kind === 'change' ? { ...tried, acl: tried.acl ?? act.acl } : tried;
      const refreshed = await refreshUpdate(options, { ...step, act: wanted }, now);
      const redecide = (there: ZnodeRecordOrSkippedEntry | null, ours: boolean): ReplannedWrite =>
        replanWrite(options, refreshed, there, ours || isAsPlanned(step, seen, there));
      return decideWriteRetry({ act: step.act, note: step.note, former: seen, redecide }, lost, now);
    },
  };
  return step;
}
