/** Describes the writes that a job has sent without learning their outcome, because it ended before it could check. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { jobMessages } from '../messages/jobs.ts';
import { formatWarningPaths } from '../model/job-warnings.ts';
import type { WriteAction } from './write-ledger.ts';

const MAX_LISTED_WRITES = 50;
const MAX_PATHS_IN_MESSAGE = 10;

export interface UnknownWrite {
  readonly action: WriteAction;
  /** The absolute path. */
  readonly path: string;
}

export interface UnknownWrites {
  readonly count: number;
  /** The first ones. */
  readonly writes: readonly UnknownWrite[];
}

export function addUnknownWrite(earlier: UnknownWrites | undefined, write: UnknownWrite): UnknownWrites {
  const { count = 0, writes = [] } = earlier ?? {};
  return { count: count + 1, writes: count < MAX_LISTED_WRITES ? [...writes, write] : writes };
}

export function describeUnknownWrites({ count, writes }: UnknownWrites): KeyedMessage {
  const paths = writes.slice(0, MAX_PATHS_IN_MESSAGE).map(({ path }) => path);
  return jobMessages.unknownWrites({ n: count, paths: formatWarningPaths({ count, paths }) });
}
