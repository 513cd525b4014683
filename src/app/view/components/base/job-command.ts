/** Converts a job to the equivalent console command. */

import type { AnyTransferWork, TransferPolicy, TransferSide } from '../../../contract/jobs.ts';
import { asCommand } from '../../../../core/model/as-command.ts';

/**
 * @returns The command, or null if no command does exactly the same. That is the case for a job with selected znodes,
 *   unsupported options or two ensembles.
 */
export function commandOfJob(work: AnyTransferWork): string | null {
  if (work.kind === 'undo' || ('only' in work && work.only != null)) return null;
  if (work.kind === 'delete') return work.ephemerals ? asCommand.on('deleteall', [work.path]) : null;
  if (work.kind === 'setAcl') {
    // `setAcl -R` replaces the ACL of every znode, including ephemeral ones. It cannot exclude an ACL or a path.
    const isFiltered = work.onlyIfAcl !== undefined || work.excludePaths !== undefined;
    const isSame = work.mode === 'replace' && work.ephemerals && !isFiltered;
    return isSame ? asCommand.setAcl(work.path, work.acl, true) : null;
  }
  if (!work.acl || work.ephemerals) return null;
  if (work.kind === 'export')
    return work.format === undefined ? asCommand.on('cp -r', [work.path, `json://${work.file}`]) : null;
  const sides: readonly TransferSide[] =
    work.kind === 'compare'
      ? [work.a, work.b]
      : [work.from, { kind: 'live', connectionId: work.connectionId, path: work.path }];
  const words = sides.flatMap((side) =>
    side.kind === 'live'
      ? [side.path]
      : side.kind === 'file' && side.below === '' && side.edited !== true
        ? [`json://${side.file}`]
        : [],
  );
  if (words.length < 2 || new Set(sides.flatMap((side) => (side.kind === 'live' ? [side.connectionId] : []))).size > 1)
    return null;
  if (work.kind === 'compare') return asCommand.on('diff', words);
  if (work.kind === 'write' && work.removeExtra && work.policy !== 'overwrite') return null;
  const byPolicy: Partial<Record<TransferPolicy, string>> =
    work.kind === 'move'
      ? { stop: 'mv', overwrite: 'mv -f' }
      : { skip: 'cp -r', overwrite: work.removeExtra ? 'mirror' : 'cp -r -f' };
  const command = byPolicy[work.policy];
  return command === undefined ? null : asCommand.on(command, words);
}
