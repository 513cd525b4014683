/** Converts a job to the equivalent console command. */

import type { AnyTransferJobSpec, TransferConflictPolicy, TransferSide } from '../../../contract/jobs.ts';
import { consoleCommandFormatters } from '../../../../core/model/console-equivalent.ts';

/**
 * Returns the console command that is equivalent to a job. Returns null if there is no exact equivalent, for example if
 * the job covers only selected znodes, uses unsupported options or spans two ensembles.
 */
export function jobToConsoleCommand(work: AnyTransferJobSpec): string | null {
  if (work.kind === 'undo' || ('only' in work && work.only != null)) return null;
  if (work.kind === 'delete') return work.ephemerals ? consoleCommandFormatters.on('deleteall', [work.path]) : null;
  if (work.kind === 'setAcl') {
    // `setAcl -R` replaces the ACL of every znode, including ephemeral ones. It cannot exclude an ACL or a path.
    const isFiltered = work.onlyIfAcl !== undefined || work.excludePaths !== undefined;
    const isEquivalent = work.mode === 'replace' && work.ephemerals && !isFiltered;
    return isEquivalent ? consoleCommandFormatters.setAcl(work.path, work.acl, true) : null;
  }
  if (!work.acl || work.ephemerals) return null;
  if (work.kind === 'export')
    return work.format === undefined ? consoleCommandFormatters.on('cp -r', [work.path, `json://${work.file}`]) : null;
  const sides: readonly TransferSide[] =
    work.kind === 'compare'
      ? [work.a, work.b]
      : [work.from, { kind: 'live', connectionId: work.connectionId, path: work.path }];
  const args = sides.flatMap((side) =>
    side.kind === 'live'
      ? [side.path]
      : side.kind === 'file' && side.below === '' && side.edited !== true
        ? [`json://${side.file}`]
        : [],
  );
  if (args.length < 2 || new Set(sides.flatMap((side) => (side.kind === 'live' ? [side.connectionId] : []))).size > 1)
    return null;
  if (work.kind === 'compare') return consoleCommandFormatters.on('diff', args);
  if (work.kind === 'write' && work.removeExtra && work.policy !== 'overwrite') return null;
  const commandByPolicy: Partial<Record<TransferConflictPolicy, string>> =
    work.kind === 'move'
      ? { stop: 'mv', overwrite: 'mv -f' }
      : { skip: 'cp -r', overwrite: work.removeExtra ? 'mirror' : 'cp -r -f' };
  const command = commandByPolicy[work.policy];
  return command === undefined ? null : consoleCommandFormatters.on(command, args);
}
