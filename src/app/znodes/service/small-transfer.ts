/**
 * Copies, moves or renames small subtrees in one transaction. It only creates the targets, so the server rejects the
 * whole transaction if one of them exists by then.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { maskDigestHashes, widensAccess } from '#core/model/acl-comparison.ts';
import type { Acl } from '#core/model/acl.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError, UsageError } from '#core/model/errors.ts';
import { findCommonAncestor, getParentPath, isInSubtree, rebasePath } from '#core/model/znode-path.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { appearsInUse } from '#core/transfer/counters/transaction-counters.ts';
import { isSystemPath } from '#core/transfer/path-guards.ts';
import { getSessionPermissions } from '#core/transfer/write/acl-rules.ts';
import { findAclWarnings } from '#core/transfer/write/acl-warnings.ts';
import { getSessionIdentities, type SessionIdentityLookupDeps } from '../../connections/service/identities.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { includesContainerOrTtlZnode } from '../../history/service/journal-records.ts';
import type { UndoJournal } from '../../history/service/journal.ts';
import { isPlaceholderBeforeImage, readAclBeforeImage } from '../../history/service/read-before-image.ts';
import type { CommandParams, CommandResult } from '../../shared/contract/contract.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import { MAX_INTERACTIVE_READS, readBeforeImages, type BeforeImages } from '../../writes/service/before-images.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';
import { MAX_TRANSACTION_BYTES } from '../../writes/core/transactions.ts';
import { toChangeLabel, toCreateOperation, type Change } from '../../writes/service/change.ts';
import { toWriteSession } from '../../writes/service/session.ts';
import type { PathMapping } from '../contract/nodes.ts';
import {
  chooseTransferConfirmation,
  MAX_UNREVIEWED_NODES,
  type TransferCircumstances,
  type TransferInspection,
  type TransferWarning,
} from '../core/transfer-confirmation.ts';
import { scanForDeletion, type DeleteScanResult } from './delete-scan.ts';
import { planTransferCounters, summarizeResetCounters, type TransferCounterPlan } from './transfer-counters.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';

export interface SmallTransferDeps {
  readonly writer: ChangeWriter;
  readonly journal: UndoJournal;
  readonly identityDeps: SessionIdentityLookupDeps;
  readonly hooks: AppLifecycleHooks;
}

export interface SmallSubtrees {
  readonly nodes: number;
  /** The znodes, parents first. Null if they do not fit in one transaction. */
  readonly images: BeforeImages | null;
  /** Whether each znode that was found has an image with its data. */
  readonly isReadable: boolean;
}

const toDelete = (path: string) => ({ action: 'delete', path, expected: { version: null } }) as const;
const parentOf = (path: string): string => getParentPath(path) ?? '/';

export function fitsInOneTransaction(
  { profile }: ActiveEnsembleConnection,
  { planned, truncated }: DeleteScanResult,
): boolean {
  let bytes = 0;
  // Estimate the request size. For each znode, count its data, its old path, its new path and its ACL.
  for (const { path, dataLength } of planned) bytes += dataLength + 3 * path.length + 100;
  return !truncated && bytes <= Math.min(MAX_TRANSACTION_BYTES, profile.juteMaxBuffer / 2);
}

/**
 * Reads subtrees of at most `limit` znodes. The roots are read during the scan, so that leaves take one round trip.
 *
 * @throws KeeperError NoNode if a root does not exist.
 */
export async function readSmallSubtrees(
  connection: ActiveEnsembleConnection,
  roots: readonly string[],
  limit: number,
  signal: CancelSignal,
): Promise<SmallSubtrees> {
  const read = (paths: readonly string[]) => readBeforeImages(connection.client, paths.map(toDelete), signal);
  const [scan, early] = await Promise.all([
    scanForDeletion(connection, roots, limit, signal, () => undefined),
    read(roots.slice(0, MAX_INTERACTIVE_READS)),
  ]);
  if (!fitsInOneTransaction(connection, scan)) return { nodes: scan.found, images: null, isReadable: false };
  const paths = scan.planned.map(({ path }) => path);
  const images = new Map([...early, ...(await read(paths.filter((path) => !early.has(path))))]);
  const missing = roots.find((root) => !images.has(root) && !scan.closed.includes(root));
  if (missing !== undefined) throw new KeeperError(ErrorCode.NoNode, missing);
  const isReadable = images.size === scan.found && ![...images.values()].some(isPlaceholderBeforeImage);
  return { nodes: scan.found, images, isReadable: isReadable && scan.unreadable.length === 0 };
}

/** Builds the change that copies the persistent znodes of `images`. Unless it is a copy, it also deletes all of them. */
export function toTransferChange(
  kind: TransferCircumstances['kind'],
  mappings: readonly PathMapping[],
  images: BeforeImages,
  { steps }: TransferCounterPlan,
): Change {
  const creates = mappings.flatMap(({ from, to }) =>
    [...images.values()]
      .filter((image) => isInSubtree(image.path, from) && image.kind !== 'ephemeral')
      .map(({ path, data, acl }) => ({
        ...toCreateOperation(rebasePath(path, from, to), data, acl ?? []),
        counterSteps: steps.get(path),
      })),
  );
  const operations = kind === 'copy' ? creates : [...creates, ...[...images.keys()].reverse().map(toDelete)];
  const only = mappings.length === 1 ? mappings[0] : undefined;
  const command = only && consoleCommandFormatters.on(kind === 'copy' ? 'cp -r' : 'mv', [only.from, only.to]);
  if (kind === 'rename' && only !== undefined)
    return {
      operations,
      label: { kind: 'transfer', path: only.from, renamedTo: only.to },
      feedEntry: { type: 'rename', path: only.from, detail: only.to, command },
    };
  const job = kind === 'copy' ? 'copy' : 'move';
  return {
    operations,
    label: { kind: 'transfer', job, ...(job === 'move' && { moved: [...mappings] }) },
    feedEntry: { type: job, path: findCommonAncestor(mappings.map(({ to }) => to)), command },
  };
}

/**
 * Whether a znode's ACL lets one transaction move its children, or null if that is unknown. The transaction needs
 * CREATE on each new parent, and DELETE on each old one. A job can use a temporary ACL instead.
 */
export function mayMoveChildren(
  acl: readonly Acl[],
  numChildren: number,
  identities: SessionIdentities,
): boolean | null {
  if (numChildren === 0) return true;

  const permissions = getSessionPermissions(acl, identities);
  const needed = [permissions.create, permissions.delete];
  if (needed.includes(false)) return false;
  return needed.includes(null) ? null : true;
}

function findZnodeWarning(
  { acl, aclMasked, kind, stat }: ZnodeBeforeImage,
  identities: SessionIdentities,
): TransferWarning | null {
  if (kind === 'ephemeral') return 'ephemeral';
  if (acl === null || aclMasked) return 'aclHidden';
  if (mayMoveChildren(acl, stat.numChildren, identities) !== true) return 'aclRestricts';
  return findAclWarnings(null, acl, identities).length > 0 ? 'aclRestricts' : null;
}

/** Digest users are compared by name, because the parent's hashes may be hidden. */
function isWiderThanParent(root: ZnodeBeforeImage | undefined, parent: ZnodeBeforeImage | null | undefined): boolean {
  if (root?.acl == null || parent?.acl == null) return true;
  return widensAccess(parent.acl, root.acl) && widensAccess(maskDigestHashes(parent.acl), maskDigestHashes(root.acl));
}

async function inspectTransfer(
  connection: ActiveEnsembleConnection,
  mappings: readonly PathMapping[],
  identityLookup: Promise<SessionIdentities>,
  signal: CancelSignal,
): Promise<TransferInspection & { readonly images: BeforeImages | null }> {
  const { client } = connection;
  const unread = { nodes: mappings.length, fitsInOneTransaction: true, hasConflict: false, images: null };
  if (mappings.some(({ from, to }) => from === '/' || isSystemPath(client, from) || isSystemPath(client, to)))
    return { ...unread, warnings: ['system'] };
  if (mappings.length > MAX_UNREVIEWED_NODES) return { ...unread, warnings: [] };

  // A copy beside its original exposes nothing that was not exposed before.
  const reparented = mappings.filter(({ from, to }) => parentOf(from) !== parentOf(to));
  const parents = [...new Set(reparented.map(({ to }) => parentOf(to)))];
  const roots = mappings.map(({ from }) => from);

  const [{ nodes, images, isReadable }, identities, targets, parentAcls] = await Promise.all([
    readSmallSubtrees(connection, roots, MAX_UNREVIEWED_NODES, signal),
    identityLookup,
    Promise.all(mappings.map(({ to }) => getStatIfReadable(client, to, { signal }))),
    Promise.all(parents.map((parent) => readAclBeforeImage(client, parent, signal))),
  ]);

  const znodes = [...(images?.values() ?? [])];
  const warnings = znodes.flatMap((image) => findZnodeWarning(image, identities) ?? []);
  if (images !== null && !isReadable) warnings.push('unreadable');
  if (
    reparented.some(({ from, to }) => isWiderThanParent(images?.get(from), parentAcls[parents.indexOf(parentOf(to))]))
  )
    warnings.push('widerThanParent');

  const hasConflict = targets.some((stat) => stat !== null);
  return { nodes, fitsInOneTransaction: images !== null, hasConflict, warnings, images };
}

/** Only the review says which marked settings a transfer between two marked subtrees would write. */
async function hasMarks(
  hooks: AppLifecycleHooks,
  profileId: string,
  mappings: readonly PathMapping[],
): Promise<boolean> {
  const lists = mappings.map(({ from, to }) =>
    hooks.listMarks([
      { profileId, path: from },
      { profileId, path: to },
    ]),
  );
  return (await Promise.all(lists)).some((marks) => marks.length > 0);
}

/**
 * Makes the transfer if it needs no more confirmation than the user has given. It decides on the state that it writes,
 * so a warning that appears while the user reads the question still leads to the review.
 *
 * @throws KeeperError NoNode or NoAuth. Also BadVersion or NotEmpty if a moved subtree changed in the meantime.
 */
export async function transferIfSmall(
  { writer, journal, identityDeps, hooks }: SmallTransferDeps,
  connection: ActiveEnsembleConnection,
  { kind, mappings, sourceConnectionId, isDragged, confirmedNodes }: CommandParams<'node.transfer'>,
  signal: CancelSignal,
): Promise<CommandResult<'node.transfer'>> {
  const isProduction = connection.profile.environment === 'production';
  const circumstances = { kind, isDragged, isProduction, isOtherConnection: sourceConnectionId !== connection.id };
  if (chooseTransferConfirmation(circumstances) === 'review') return { kind: 'review' };
  if (await hasMarks(hooks, connection.profile.id, mappings)) return { kind: 'review' };

  const identities = getSessionIdentities(identityDeps, connection);
  // The error of a cancelled read says that it was sent, which would be mistaken for the write.
  const { images, ...inspection } = await inspectTransfer(connection, mappings, identities, signal).finally(() =>
    throwIfCancelled(signal),
  );

  const { nodes } = inspection;
  const warnings = [...inspection.warnings];
  const counters = planTransferCounters(
    connection,
    [...(images?.values() ?? [])],
    kind === 'copy' ? null : await identities,
  );
  // A copy leaves the original's counter intact, so it only mentions the counters that appear to be unused.
  if (counters.hasVersions || counters.lost.some((counter) => kind !== 'copy' || appearsInUse(counter)))
    warnings.push('counterBehind');
  // The question before a move and the hint for a rename always say that these modes are lost.
  if (kind === 'copy' && images !== null && (await includesContainerOrTtlZnode(journal, connection, images, signal)))
    warnings.push('losesMode');

  const confirmation = chooseTransferConfirmation(circumstances, { ...inspection, warnings });
  if (confirmation === 'review' || images === null) return { kind: 'review' };
  if (confirmation === 'question' && confirmedNodes !== nodes) return { kind: 'question', nodes };

  const change = toTransferChange(kind, mappings, images, counters);
  try {
    await writer.apply(toWriteSession(connection), change, { signal, images, identities: await identities });
  } catch (error) {
    // The size was only estimated, and long ACLs or target paths can exceed the estimate.
    const isTooLarge = error instanceof UsageError && error.code === 'RequestTooLarge';
    if (isTooLarge || isKeeperError(error, 'NodeExists')) return { kind: 'review' };
    throw error;
  }

  const reset = mappings.flatMap(({ from, to }) =>
    counters.lost.flatMap(({ path }) => (isInSubtree(path, from) ? rebasePath(path, from, to) : [])),
  );
  return { kind: 'done', nodes, historyPath: toChangeLabel(change).path, ...summarizeResetCounters(reset) };
}
