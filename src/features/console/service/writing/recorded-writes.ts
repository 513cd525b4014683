/**
 * Applies the console's changes. If the user gave no version, a write is conditional on the version that History has
 * recorded, and is retried on a conflict. History therefore holds exactly the state that was overwritten.
 */

import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { findUndoObstacle } from '#app/history/service/read-before-image.ts';
import type { CommandInvocation } from '../invocation.ts';
import { confirmWrite, type WriteRiskLevel } from './confirm-write.ts';
import { reviewNewValue } from './review-value.ts';
import { toConsoleWriteSession, printUndoHintAfterWarning, pushUndoEntry } from './undo-stack.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { listFirstOverwrites, readBeforeImages, type BeforeImages } from '#app/writes/service/before-images.ts';
import {
  toChangeLabel,
  type AppliedTransaction,
  type Change,
  type ExpectedState,
  type VersionedOperation,
} from '#app/writes/service/change.ts';

/**
 * The maximum number of retries after a version conflict. After that, the write is sent without a version check, as
 * zkCli does.
 */
const MAX_CONFLICTS = 5;

/** Converts a version that the user typed, where -1 means any version. */
export const expectTypedVersion = (version = -1): ExpectedState => ({ version: version === -1 ? null : version });

/** Returns the identities that the console's session is known to have, including those added with `addauth`. */
export const getConsoleIdentities = (call: CommandInvocation): SessionIdentities => ({
  own: [...call.session.source.identities, ...call.state.identities],
  reported: null,
});

/**
 * Reads the znode that one operation replaces. Returns a placeholder if the znode is unreadable.
 *
 * @throws KeeperError (NoNode) if the znode does not exist.
 */
export async function readBeforeImageOrThrow(
  call: CommandInvocation,
  operation: VersionedOperation,
): Promise<ZnodeBeforeImage> {
  const [image] = (await readBeforeImages(call.client, [operation], call.signal)).values();
  if (image === undefined) throw new KeeperError(ErrorCode.NoNode, operation.path);
  return image;
}

/**
 * Prints a warning for each znode that a later undo would be unable to restore.
 *
 * @returns The risk level for `confirmWrite`: `risky` if there was a warning, otherwise the `weight` argument
 *   unchanged.
 */
export function warnIfNotUndoable(
  call: CommandInvocation,
  images: readonly ZnodeBeforeImage[],
  weight: WriteRiskLevel,
): WriteRiskLevel {
  let result = weight;
  for (const image of images) {
    const obstacle = findUndoObstacle(image);
    // Do not warn about setAcl. It cannot be undone only if the session cannot read the whole ACL. Such a session lacks
    // ADMIN, so the server rejects the write anyway.
    if (obstacle === null || image.action === 'setAcl') continue;
    call.warn(`cannotUndo.${obstacle}`, { path: image.path });
    result = 'risky';
  }
  return result;
}

/**
 * Applies a confirmed change, and pushes it onto the undo stack if it was or may have been applied.
 *
 * @param shown The state of the znodes about which the user has been warned.
 * @param wasConfirmed Whether the user was asked. The znodes are then read again, because a prompt can stay open for long.
 */
export async function applyConsoleChange(
  call: CommandInvocation,
  change: Change,
  shown: readonly ZnodeBeforeImage[],
  wasConfirmed: boolean,
): Promise<AppliedTransaction> {
  const { client, signal } = call;
  const { path } = toChangeLabel(change);
  const retriedPaths = listFirstOverwrites(change.operations).flatMap((each) =>
    each.expected.version === null ? [each.path] : [],
  );
  const warned = new Set(shown.filter((image) => findUndoObstacle(image) !== null).map((image) => image.path));
  let images: BeforeImages = new Map(shown.map((image) => [image.path, image]));
  for (let conflicts = 0; ; conflicts++) {
    if (wasConfirmed || conflicts > 0) {
      images = await readBeforeImages(client, change.operations, signal);
      const unwarned = [...images.values()].filter((image) => !warned.has(image.path));
      warnIfNotUndoable(call, unwarned, 'one');
    }
    const ignoresLaterWrites = conflicts === MAX_CONFLICTS;
    if (ignoresLaterWrites) call.note('changesTooFast', { path });
    try {
      const applied = await call.host.writer.apply(toConsoleWriteSession(call.session), change, {
        signal,
        images,
        ignoresLaterWrites,
        allowsUnrecorded: true,
        identities: getConsoleIdentities(call),
        onWritten: ({ operationId }) => pushUndoEntry(call, path, { operationId }),
      });
      await printUndoHintAfterWarning(call);
      return applied;
    } catch (error) {
      if (ignoresLaterWrites || !isKeeperError(error, 'BadVersion') || !retriedPaths.includes(error.path ?? ''))
        throw error;
    }
  }
}

/**
 * Asks for confirmation if it is required, and applies a change in one transaction.
 *
 * @param what Describes the transaction in the confirmation prompt.
 */
export async function confirmAndApplyChange(
  call: CommandInvocation,
  change: Change,
  what: string,
): Promise<AppliedTransaction> {
  const { operations } = change;
  const images = await readBeforeImages(call.client, operations, call.signal);
  const shown = [...images.values()];
  let riskLevel: WriteRiskLevel = 'one';
  for (const operation of operations) {
    if (!('data' in operation)) continue;
    const stored = operation.action === 'setData' ? images.get(operation.path)?.data : null;
    if ((await reviewNewValue(call, operation, stored ?? null)).hasWarned) riskLevel = 'risky';
  }
  const dataBytes = shown.reduce((sum, { stat }) => sum + stat.dataLength, 0);
  const wasConfirmed = await confirmWrite(call, {
    riskLevel: warnIfNotUndoable(call, shown, riskLevel),
    what,
    record: { bytes: estimateUndoBytes(operations.length, dataBytes) },
  });
  return applyConsoleChange(call, change, shown, wasConfirmed);
}
