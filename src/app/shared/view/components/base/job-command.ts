/** Converts a job to the equivalent console command. */

import type { AnyTransferJobSpec, TransferConflictPolicy, TransferSourceOrTarget } from '#app/jobs/contract/jobs.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';

/**
 * Returns the console command that is equivalent to a job. Returns null if there is no exact equivalent, for example if
 * the job covers only selected znodes, uses unsupported options or spans two ensembles.
 */
export function jobToConsoleCommand(spec: AnyTransferJobSpec): string | null {
  if (spec.kind === 'undo' || ('only' in spec && spec.only != null)) return null;
  if ('exclude' in spec && spec.exclude !== undefined) return null;
  if ('mappings' in spec && spec.mappings !== undefined) return null;
  if (spec.kind === 'deleteMatches' || (spec.kind === 'move' && spec.children !== undefined)) return null;
  if (('keepCounters' in spec && spec.keepCounters === true) || ('counters' in spec && spec.counters === true))
    return null;
  if (spec.kind === 'move' && spec.keepCounters === false) return null;
  if (spec.kind === 'delete') return spec.ephemerals ? consoleCommandFormatters.on('deleteall', [spec.path]) : null;
  if (spec.kind === 'setAcl') {
    // The console command `setAcl -R` replaces the ACL of every znode in the subtree, including ephemeral znodes. It
    // has no filter by current ACL or by path.
    const isFiltered = spec.onlyIfAcl !== undefined || spec.excludePaths !== undefined;
    const isEquivalent = spec.mode === 'replace' && spec.ephemerals && !isFiltered;
    return isEquivalent ? consoleCommandFormatters.setAcl(spec.path, spec.acl, true) : null;
  }
  if (!spec.acl || spec.ephemerals) return null;
  if (spec.kind === 'export')
    return spec.format === undefined ? consoleCommandFormatters.on('cp -r', [spec.path, `json://${spec.file}`]) : null;
  const sides: readonly TransferSourceOrTarget[] =
    spec.kind === 'compare'
      ? [spec.a, spec.b]
      : [spec.from, { kind: 'live', connectionId: spec.connectionId, path: spec.path }];
  const args = sides.flatMap((side) =>
    side.kind === 'live'
      ? [side.path]
      : side.kind === 'file' && side.below === '' && side.edited !== true && side.config === undefined
        ? [`json://${side.file}`]
        : [],
  );
  if (args.length < 2 || new Set(sides.flatMap((side) => (side.kind === 'live' ? [side.connectionId] : []))).size > 1)
    return null;
  if (spec.kind === 'compare') return consoleCommandFormatters.on('diff', args);
  if (spec.kind === 'write' && spec.removeExtra && spec.policy !== 'overwrite') return null;
  const commandByPolicy: Partial<Record<TransferConflictPolicy, string>> =
    spec.kind === 'move'
      ? { stop: 'mv', overwrite: 'mv -f' }
      : { skip: 'cp -r', overwrite: spec.removeExtra ? 'mirror' : 'cp -r -f' };
  const command = commandByPolicy[spec.policy];
  return command === undefined ? null : consoleCommandFormatters.on(command, args);
}
