/**
 * Writes the values of several znodes as one undoable operation. A value that another client has changed since the
 * preview is never overwritten, and every znode is journaled before it is written.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ReplyInfo } from '../../../core/client/api.ts';
import { Op } from '../../../core/client/op.ts';
import type { ValueChange, ValuesOutcome } from '../contract.ts';
import { asCommand } from '../../../core/model/as-command.ts';
import { ConnectionLostError, ZooError, isAnswer } from '../../../core/model/errors.ts';
import { judgeWrite } from '../../../core/model/write-verdict.ts';
import { topOf } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { BeforeImage } from '../../../core/transfer/api.ts';
import type { TransferTools } from '../../../core/transfer/ports.ts';
import { dataPrint } from '../../../core/transfer/prints.ts';
import type { OpenConnection } from '../../../app/service/connections/open-connection.ts';
import { toFailure } from '../../../app/service/failure.ts';
import { mayHaveWritten } from '../../../app/service/history/keep.ts';
import type { Journal, OpenOperation } from '../../../app/service/history/journal.ts';
import { readAfterLostReply } from '../../../app/service/nodes/after-lost-reply.ts';
import { readNode } from '../../../app/service/nodes/read-write.ts';
import { readWhole } from '../../../app/service/nodes/whole-node.ts';

export interface WriteParts {
  readonly connection: OpenConnection;
  readonly journal: Journal;
  readonly tools: TransferTools;
  readonly clock: Clock;
}

/** A change, together with the state of its znode before the write. */
interface Ready {
  readonly change: ValueChange;
  readonly image: BeforeImage;
}

const READS_AT_ONCE_MAX = 16;
/**
 * The size limit of one transaction. A transaction travels to every server as a single packet, which must fit in
 * jute.maxbuffer (1 MB by default).
 */
const BYTES_MAX = 400_000;
const NODES_MAX = 500;

/**
 * Writes the changes in order. After a lost reply it reads the znodes again to find out what happened.
 *
 * @throws UsageError (FileFailed, for the journal), KeeperError or a transient error, but only if nothing was written.
 */
export async function writeValues(
  parts: WriteParts,
  changes: readonly ValueChange[],
  signal: CancelSignal,
): Promise<ValuesOutcome> {
  const { connection, journal, tools } = parts;
  const top = topOf(changes.map(({ path }) => path));
  const images = await mapPooled(
    changes,
    READS_AT_ONCE_MAX,
    signal,
    async ({ path, data }): Promise<BeforeImage | null> => {
      const node = await readWhole(connection.client, path, signal);
      return node && { path, action: 'setData', ...node, after: dataPrint(tools, data) };
    },
  );
  const changed = changes.filter((change, index) => !isAsShown(change, images[index] ?? null));
  if (changed.length > 0) return { written: 0, path: top, changed: await asTheyAre(connection, changed, signal) };

  const { profile } = connection;
  const below = changes.every(({ path }) => path !== top) ? { below: true as const } : {};
  const operation = await journal.begin({
    ensemble: profile.name,
    profileId: profile.id,
    kind: 'setData',
    path: top,
    ...below,
  });
  const run = new WriteRun(connection, operation, parts.clock);
  try {
    for (const some of inTransactions(
      changes.map((change, index) => ({ change, image: images[index] as BeforeImage })),
      Math.min(BYTES_MAX, profile.juteMaxBuffer / 2),
    )) {
      if (!(await run.write(some, signal))) {
        const late = await asTheyAre(
          connection,
          some.map(({ change }) => change),
          signal,
        );
        return {
          written: run.written,
          path: top,
          changed: late.filter(({ current }, index) => !isAsShown(some[index]?.change as ValueChange, current)),
        };
      }
    }
    return { written: run.written, path: top, changed: [] };
  } catch (error) {
    const outcome = { written: run.written, path: top, changed: [] };
    if (isAnswer(error, 'NoAuth', 'QuotaExceeded')) return { ...outcome, refused: toFailure(error) };
    if (!(error instanceof ZooError) || (run.written === 0 && !mayHaveWritten(error))) throw error;
    const { unconfirmed } = run;
    return { ...outcome, stopped: toFailure(error), ...(unconfirmed.length > 0 && { unconfirmed }) };
  } finally {
    await operation.end();
    if (run.written === 0 && run.unconfirmed.length === 0) await journal.forget([operation.operationId]);
  }
}

class WriteRun {
  readonly #connection: OpenConnection;
  readonly #operation: OpenOperation;
  readonly #clock: Clock;
  written = 0;
  /** The paths of a transaction that may or may not have been applied. */
  unconfirmed: string[] = [];

  constructor(connection: OpenConnection, operation: OpenOperation, clock: Clock) {
    this.#connection = connection;
    this.#operation = operation;
    this.#clock = clock;
  }

  /**
   * Writes a batch as one transaction.
   *
   * @returns False if another client has changed one of the znodes, in which case nothing was written.
   */
  async write(some: readonly Ready[], signal: CancelSignal): Promise<boolean> {
    const changes = some.map(({ change }) => change);
    await this.#operation.keep(some.map(({ image }) => image));
    try {
      const ops = changes.map(({ path, data, version }) => Op.setData(path, data, version));
      this.#countWritten(changes, (await this.#connection.client.multi(ops, { signal })).reply);
    } catch (error) {
      const applied = mayHaveWritten(error) ? await this.#wasApplied(changes) : false;
      if (applied === true) {
        this.#countWritten(changes, null);
        return true;
      }
      if (applied === null) this.unconfirmed = changes.map(({ path }) => path);
      else for (const { path } of changes) this.#operation.withdraw(path, 'setData');
      if (isAnswer(error, 'BadVersion', 'NoNode')) return false;
      // The check has shown that the transaction had no effect, so the failure must not say that it may have.
      if (applied === false && error instanceof ConnectionLostError) {
        throw new ConnectionLostError(error.message, false);
      }
      throw error;
    }
    return true;
  }

  #countWritten(changes: readonly ValueChange[], reply: ReplyInfo | null): void {
    this.written += changes.length;
    for (const { path, data, version } of changes) {
      const detail = `version ${version + 1}, ${data?.length ?? 0} bytes`;
      this.#connection.feed.addWrite('setData', path, reply, detail, asCommand.set(path, data));
    }
  }

  /**
   * Checks whether a transaction was applied after its reply was lost. A transaction is atomic, so one znode with a
   * clear verdict decides for all.
   *
   * @returns Null if no znode gives a clear verdict.
   */
  async #wasApplied(changes: readonly ValueChange[]): Promise<boolean | null> {
    const { client, ended } = this.#connection;
    if (ended) return null;
    const verdicts = await readAfterLostReply(client, this.#clock, (signal) =>
      mapPooled(changes, READS_AT_ONCE_MAX, signal, async ({ path, data, version, shown: { czxid } }) => {
        const current = await client.getData(path, { signal }).catch((error: unknown) => {
          if (isAnswer(error, 'NoNode', 'NoAuth')) return null;
          throw error;
        });
        return judgeWrite({ czxid, version, data }, current);
      }),
    );
    if (verdicts === null) return null;
    if (verdicts.includes('unchanged') || verdicts.includes('superseded')) return false;
    return verdicts.includes('applied') ? true : null;
  }
}

function isAsShown({ version, shown }: ValueChange, node: Pick<BeforeImage, 'stat'> | null): boolean {
  return (
    node !== null && node.stat.version === version && node.stat.czxid === shown.czxid && node.stat.ctime === shown.ctime
  );
}

function asTheyAre(
  connection: OpenConnection,
  changes: readonly ValueChange[],
  signal: CancelSignal,
): Promise<ValuesOutcome['changed']> {
  return mapPooled(changes, READS_AT_ONCE_MAX, signal, async ({ path }) => {
    try {
      return { path, current: await readNode(connection, path, false, signal) };
    } catch (error) {
      if (isAnswer(error, 'NoNode')) return { path, current: null };
      throw error;
    }
  });
}

/** Splits the changes into batches that each fit in one transaction. */
function* inTransactions(all: readonly Ready[], bytesMax: number): Generator<readonly Ready[]> {
  let some: Ready[] = [];
  let bytes = 0;
  for (const each of all) {
    const size = (each.change.data?.length ?? 0) + each.change.path.length + 20;
    if (some.length > 0 && (some.length >= NODES_MAX || bytes + size > bytesMax)) {
      yield some;
      some = [];
      bytes = 0;
    }
    some.push(each);
    bytes += size;
  }
  yield some;
}
