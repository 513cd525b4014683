/** Checks the other side of a move, before `zooscope undo` deletes or reverts the copies on this side. */

import { formatCount } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { haveCommonServer } from '#core/model/server-address.ts';
import { findOnlyCopies, type ArchivedSubtree, type OnlyCopies } from '#core/transfer/archive/only-copies.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import type { EnsembleSubtreeArgument, ExportFileArgument, ImportCommand, MoveOriginals } from './parsed-command.ts';
import {
  openTransferSourceAndTarget,
  type OpenSourceAndTargetOptions,
  type TransferSourceAndTarget,
} from './transfer-sides.ts';

const LAST_RESORT = 'copy back what you need, and delete the rest yourself';

/**
 * Makes an undo leave its whole target alone if it would destroy a value that exists only there. An original that
 * cannot be read counts as missing.
 *
 * @throws UsageError OnlyCopy
 */
export async function assertOriginalsExist(
  sides: TransferSourceAndTarget,
  options: OpenSourceAndTargetOptions,
): Promise<void> {
  const { task, undoes } = sides.command;
  const originals = undoes?.originals;
  if (originals === undefined || task.verb !== 'import') return;

  const source = originals.command.task.to.path;
  const check = new OriginalsCheck(sides, task, originals, options);
  const reason = await check
    .run()
    .then((found) => found && describeOnlyCopies(found, task.to.path, source))
    .catch((error: unknown) => {
      if (error instanceof ZooError) return describeFailedCheck(error, source);
      throw error;
    })
    .finally(() => check.close());

  if (reason !== null)
    throw new UsageError('OnlyCopy', `${escapeForDisplay(task.to.path)} was left as it is, because ${reason}`);
}

export function describeOnlyCopies({ count, first }: OnlyCopies, copiesRoot: string, originalsRoot: string): string {
  const copy = escapeForDisplay(toAbsolutePath(copiesRoot, first));
  const original = escapeForDisplay(toAbsolutePath(originalsRoot, first));
  const others = count === 2 ? '1 other znode' : `${formatCount(count - 1)} other znodes`;
  const subject = count === 1 ? copy : `${copy} and ${others}`;
  return `${subject} may be the only copy: ${original} is missing, unreadable or different now. Compare both sides with "zooscope diff", ${LAST_RESORT}. If a later command moved or deleted the source and is not undone yet, you can undo that one first instead`;
}

const describeFailedCheck = ({ message }: ZooError, originalsRoot: string): string =>
  `it may be the only copy of ${escapeForDisplay(originalsRoot)}, which cannot be checked: ${message.replace(/\.$/, '')}. Undo again when it can be read. Otherwise ${LAST_RESORT}`;

async function openArchive({ file, part, edited }: ExportFileArgument): Promise<ArchivedSubtree> {
  const input = { ...createFileExportInput(file), ...(edited && { edited }) };
  return { file: await validateExportFile(input, tools, () => undefined), below: part };
}

/** Owns the sessions of one check, each of which is opened when it is first needed. */
class OriginalsCheck {
  readonly #sides: TransferSourceAndTarget;
  readonly #task: ImportCommand['task'];
  readonly #originals: MoveOriginals;
  readonly #options: OpenSourceAndTargetOptions;
  readonly #connections: TransferEnsembleConnection[] = [];
  #otherSides: TransferSourceAndTarget | undefined;
  #copiesConnection: Promise<TransferEnsembleConnection> | undefined;
  #originalsConnection: Promise<TransferEnsembleConnection> | undefined;

  constructor(
    sides: TransferSourceAndTarget,
    task: ImportCommand['task'],
    originals: MoveOriginals,
    options: OpenSourceAndTargetOptions,
  ) {
    this.#sides = sides;
    this.#task = task;
    this.#originals = originals;
    this.#options = options;
  }

  async run(): Promise<OnlyCopies | null> {
    const { from, to, policy } = this.#task;
    const writes = await openArchive(from);
    const restored: ArchivedSubtree[] = [];
    for (const archive of this.#originals.restored)
      restored.push(archive.file === from.file ? { ...writes, below: archive.part } : await openArchive(archive));

    // The header of a move's archive has the zxid of its source. The undo of a move gives existing znodes older
    // values, so for the halves of an undo only equal data is evidence.
    const { changes, zxid } = writes.file.metadata;
    return findOnlyCopies({
      tools,
      writes,
      restored,
      originals: {
        path: this.#originals.command.task.to.path,
        connect: () => (this.#originalsConnection ??= this.#connectToOriginals()),
      },
      copies: { path: to.path, connect: () => this.#connectToCopies() },
      copiedZxid: changes === 'move' ? zxid : null,
      overwrites: policy === 'overwrite',
    });
  }

  async close(): Promise<void> {
    for (const connection of this.#connections) await connection.close();
    this.#otherSides?.close();
  }

  #connectToCopies(): Promise<TransferEnsembleConnection> {
    return (this.#copiesConnection ??= this.#connect(this.#sides, this.#task.to));
  }

  async #connectToOriginals(): Promise<TransferEnsembleConnection> {
    const { command, env, network } = this.#originals;
    // As a dry run, it neither warns about production nor refuses a read-only connection.
    const reading = { ...command, settings: { ...command.settings, dryRun: true } };
    const sides = await openTransferSourceAndTarget({ ...this.#options, command: reading, env });
    this.#otherSides = sides;

    const { task, networks } = sides.command;
    if (task.verb !== 'import' || networks?.[1] !== network)
      throw new UsageError(
        'OtherEnsemble',
        'the move reached it through another SSH host, proxy or Kubernetes context',
      );

    const connection = await this.#connect(sides, task.to);
    if (await this.#leadsToCopies(connection, task.to.path))
      throw new UsageError('OtherEnsemble', 'both connections of the move lead to the same ensemble now');
    return connection;
  }

  /** After a migration, the saved connection of the source often leads to the target, and a copy equals itself. */
  async #leadsToCopies(connection: TransferEnsembleConnection, path: string): Promise<boolean> {
    const copiesConnection = await this.#connectToCopies();
    const originals = await connection.client();
    const copies = await copiesConnection.client();
    const toFullPath = (chroot: string, below: string): string => chroot + (below === '/' ? '' : below);
    return (
      connection.source.network === copiesConnection.source.network &&
      haveCommonServer(originals.servers, copies.servers) &&
      toFullPath(originals.chroot, path) === toFullPath(copies.chroot, this.#task.to.path)
    );
  }

  async #connect(sides: TransferSourceAndTarget, at: EnsembleSubtreeArgument): Promise<TransferEnsembleConnection> {
    const source = await sides.createSource(at, 'TO');
    const connection = new TransferEnsembleConnection(source, nodeJsClock, new AbortController().signal);
    this.#connections.push(connection);

    await connection.prepare();
    // A server that lags may still show a deleted znode.
    await connection.getSyncedZxid(at.path);
    return connection;
  }
}
