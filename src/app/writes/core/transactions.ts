/** Decides how many transactions a change needs. A review uses this to say whether the change is atomic. */

/** A transaction travels to every server as a single packet, which must fit in jute.maxbuffer (1 MB by default). */
export const MAX_TRANSACTION_BYTES = 400_000;
export const MAX_TRANSACTION_NODES = 500;

interface Operation {
  readonly action: string;
  readonly path: string;
  readonly data?: Uint8Array | null;
}

/** Splits operations into as few transactions as possible. A multi cannot contain setACL, so each of those is alone. */
export function splitIntoTransactions<T extends Operation>(operations: readonly T[], juteMaxBuffer = Infinity): T[][] {
  const maxBytes = Math.min(MAX_TRANSACTION_BYTES, juteMaxBuffer / 2);
  const transactions: T[][] = [];
  let room = 0;
  for (const operation of operations) {
    const bytes = (operation.data?.length ?? 0) + operation.path.length + 20;
    const last = transactions.at(-1);
    if (last !== undefined && operation.action !== 'setAcl' && bytes <= room && last.length < MAX_TRANSACTION_NODES) {
      last.push(operation);
    } else {
      transactions.push([operation]);
      room = operation.action === 'setAcl' ? 0 : maxBytes;
    }
    room -= bytes;
  }
  return transactions;
}
