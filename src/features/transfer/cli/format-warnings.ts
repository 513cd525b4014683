/** Formats the warnings that transfer commands print on standard error. */

import { formatWarningPaths, type JobWarning, type JobWarningKind } from '../../../core/model/job-warnings.ts';
import type { JobResult } from '../../../core/transfer/api.ts';
import { formatNodeCount } from '../../../app/cli/text-format.ts';
import type { TransferCommand } from './parsed-command.ts';

/**
 * The text of each warning that the CLI prints. Warnings about the undo history are omitted, because CLI transfers are
 * not recorded in it.
 */
const WARNING_FORMATTERS: Partial<Record<JobWarningKind, (nodes: string, paths: string) => string>> = {
  lockout: (nodes, paths) =>
    `the new ACLs lock this session out of ${nodes}: ${paths}. To keep access, authenticate as a user listed in the ACLs.`,
  possibleLockout: (nodes, paths) =>
    `the new ACLs may lock this session out of ${nodes}: ${paths}. Check that the ACLs list one of your identities.`,
  widensAccess: (nodes, paths) =>
    `the source's ACLs are more permissive than the current ACLs of ${nodes} in the target: ${paths}.`,
  temporaryAcl: (nodes, paths) =>
    `a temporary ACL may remain on ${nodes}: ${paths}. Run the command again with --resume to set the final ACLs.`,
};

export function listPrintableJobWarnings({ warnings = [] }: JobResult): JobWarning[] {
  return warnings.filter(({ kind }) => kind in WARNING_FORMATTERS);
}

export function formatCliJobWarning(warning: JobWarning): string {
  return `warning: ${WARNING_FORMATTERS[warning.kind]?.(formatNodeCount(warning.count), formatWarningPaths(warning))}`;
}

/** Returns the notices that the user must see before a command starts to write. */
export function listWarningsBeforeTransferWrites({ task, settings }: TransferCommand): string[] {
  if (task.verb === 'export' || task.verb === 'diff') return [];
  const notices: string[] = [];
  if (!settings.dryRun)
    notices.push(`this ${task.verb} is not recorded in the app's Activity view and cannot be undone`);
  if (!settings.acl && !settings.inheritAcl && task.verb !== 'delete') {
    notices.push(
      "with --no-acl, new znodes are open to everyone (world:anyone:cdrwa). Use --inherit-acl to give them their parent's ACL",
    );
  }
  return notices;
}
