/** A side of a job from a server's files. */

import { UsageError } from '../../../core/model/errors.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { refusePartial } from '../../data-dir/core/moments.ts';
import { beforeDeeds, choicesOf } from '../../data-dir/core/put-back.ts';
import type { Choice, LiveSide } from '../../../core/transfer/api.ts';
import { readTree, sideOfTree, withFiles, zxidOfMoment, type FilesParts } from '../../data-dir/cli/open-files.ts';
import type { LiveText } from './typed-command.ts';

export interface PastSide {
  readonly side: LiveSide;
  /** Null: all of it. */
  readonly only: readonly Choice[] | null;
}

/** @param whole what is read is written somewhere @throws UsageError NoNode, and as readTree, beforeDeeds */
export async function readPastSide(
  { connect, path, past: { moment, undoSession: session } = {} }: LiveText,
  whole: boolean,
  parts: FilesParts,
): Promise<PastSide> {
  const { past, touched } =
    session === undefined
      ? { past: await readTree(connect, moment, parts), touched: null }
      : await withFiles(connect, parts, async (dir, watch) => {
          const firstZxid = moment && (await zxidOfMoment(dir, moment, watch)) + 1n;
          return beforeDeeds(dir, { session, path, firstZxid, onlyDeletions: false }, watch);
        });
  if (whole) refusePartial(past);
  if (whole && !past.tree.has(path)) {
    const help = touched === null ? 'zooscope log --node tells when it was, and --at goes there' : 'name its parent';
    throw new UsageError('NoNode', `${path} is not there at ${formatId(past.zxid)}: ${help}`);
  }
  return { side: sideOfTree(connect, past, path), only: touched && choicesOf(path, touched, false) };
}
