/**
 * Turns the lines of a change archive into one record per znode, in traversal order. A job appends its writes in that
 * order, and then its deletions. Only the late lines, which follow a conflict or a resume, are held in memory.
 */

import { hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import { isSameNodeData, type CreationRange, type NodeRecord } from '../record.ts';
import { compareInTraversalOrder } from '../../model/relative-path.ts';
import { asNodeRecord } from '../source.ts';
import { pairZnodeEntriesByPath } from '../walk/pairs.ts';
import { createImpliedParentRecord, findMissingAncestors } from '../third-party/node-sorter.ts';

type RecordBatches = AsyncIterable<readonly NodeRecord[]>;

const isLate = (path: string, last: string | null): boolean =>
  last !== null && compareInTraversalOrder(path, last) <= 0;

type Sequence = 'first' | 'deletions' | 'late' | 'summary';

/** Assigns each line to a sequence. The first two are sorted, and the lines of one znode keep their order across all. */
function createLineClassifier(): (record: NodeRecord) => Sequence {
  const last: Record<'first' | 'deletions', string | null> = { first: null, deletions: null };
  const latePaths = new Set<string>();
  return ({ path, write }) => {
    if (write?.action === 'summary') return 'summary';
    const isDeletion = write?.action === 'delete' && !isLate(path, last.deletions) && !latePaths.has(path);
    const sequence = !isLate(path, last.first) ? 'first' : isDeletion ? 'deletions' : 'late';
    if (sequence === 'late') latePaths.add(path);
    else last[sequence] = path;
    return sequence;
  };
}

async function* selectSequence(batches: RecordBatches | readonly [], sequence: Sequence): RecordBatches {
  const classify = createLineClassifier();
  for await (const batch of batches) yield batch.filter((record) => classify(record) === sequence);
}

/** Keeps the value of an earlier line reachable, if the combined record has another one. */
function withOlderValues(combined: NodeRecord, { superseded = [], ...earlier }: NodeRecord): NodeRecord {
  const hasOtherValue = earlier.write?.action !== 'create' && !isSameNodeData(earlier.data, combined.data);
  const older = hasOtherValue ? [...superseded, earlier] : superseded;
  return older.length === 0 ? combined : { ...combined, superseded: older };
}

export class ChangeArchiveSorter {
  readonly #tools: TransferPlatformUtils;
  readonly #late: NodeRecord[] = [];
  /** The content of the summaries. The keys of the sets are `run/path`. */
  readonly #unwritten = new Set<string>();
  readonly #unapplied = new Set<string>();
  readonly #created = new Map<number | undefined, CreationRange>();
  readonly #classify = createLineClassifier();
  #hasDeletions = false;
  readonly createdParents: string[] = [];

  constructor(tools: TransferPlatformUtils) {
    this.#tools = tools;
  }

  /** Takes the lines of a first pass over the file. */
  observe(records: readonly NodeRecord[]): void {
    for (const record of records) {
      const { write } = record;
      if (write?.action === 'summary') {
        for (const path of write.unwritten ?? []) this.#unwritten.add(`${write.run}/${path}`);
        for (const path of write.unapplied ?? []) this.#unapplied.add(`${write.run}/${path}`);
        if (write.created !== undefined) this.#created.set(write.run, write.created);
        if (write.parent !== undefined) this.createdParents.push(write.parent);
      }
      const sequence = this.#classify(record);
      if (sequence === 'late') this.#late.push(record);
      this.#hasDeletions ||= sequence === 'deletions';
    }
  }

  /**
   * Takes the lines of a later pass, and adds the missing ancestors as implied records.
   *
   * @param includesCreated Whether to include the znodes that did not exist before the job.
   */
  async *sort(readLines: () => RecordBatches, includesCreated: boolean): AsyncGenerator<readonly NodeRecord[]> {
    let last: string | null = null;
    for await (const batch of this.#merge(readLines)) {
      const out: NodeRecord[] = [];
      for (const record of batch) {
        if (record.write?.action === 'create' && !includesCreated) continue;
        out.push(...findMissingAncestors(record.path, last).map(createImpliedParentRecord), record);
        last = record.path;
      }
      if (out.length > 0) yield out;
    }
    if (last === null && !includesCreated) yield [createImpliedParentRecord('')];
  }

  async *#merge(readLines: () => RecordBatches): AsyncGenerator<readonly NodeRecord[]> {
    const byPath = (a: NodeRecord, b: NodeRecord): number => compareInTraversalOrder(a.path, b.path);
    const late = [...this.#late].sort(byPath).reverse();
    const deletions = selectSequence(this.#hasDeletions ? readLines() : [], 'deletions');
    for await (const pairs of pairZnodeEntriesByPath(selectSequence(readLines(), 'first'), deletions)) {
      const due = pairs.flatMap(({ a, b }) => [a, b].flatMap((line) => asNodeRecord(line) ?? []));
      const last = pairs.at(-1)?.path ?? null;
      while (late.length > 0 && isLate((late.at(-1) as NodeRecord).path, last)) due.push(late.pop() as NodeRecord);
      const merged = new Map<string, NodeRecord>();
      // The sort is stable, so the lines of one znode keep the order of the file.
      for (const record of due.sort(byPath).flatMap((line) => this.#applySummary(line))) {
        const earlier = merged.get(record.path);
        merged.set(record.path, earlier === undefined ? record : this.#mergeLines(earlier, record));
      }
      yield [...merged.values()];
    }
  }

  /** Removes what the line's run did not write, and adds what identifies the znodes that it created. */
  #applySummary(record: NodeRecord): NodeRecord[] {
    const { path, write } = record;
    if (write === undefined) return [record];
    const key = `${write.run}/${path}`;
    const isUnapplied = this.#unapplied.has(key);
    if (write.action === 'delete' && isUnapplied) return [{ ...record, write: { ...write, hasStayed: true } }];
    if (!isUnapplied && !this.#unwritten.has(key))
      return [{ ...record, write: { ...write, created: this.#created.get(write.run) } }];

    const dataHash = this.#unwritten.has(key) ? undefined : write.dataHash;
    const aclHash = isUnapplied ? undefined : write.aclHash;
    if ((dataHash ?? aclHash) === undefined) return [];
    return [{ ...record, write: { ...write, dataHash, aclHash, created: this.#created.get(write.run) } }];
  }

  /** A deletion that was not made counts only if its znode has no other line. */
  #mergeLines(earlier: NodeRecord, later: NodeRecord): NodeRecord {
    if (earlier.write?.hasStayed) return later;
    return later.write?.hasStayed ? earlier : withOlderValues(this.#combine(earlier, later), earlier);
  }

  /** Combines two lines of one znode. The later state wins, except where it is only the job's own earlier write. */
  #combine(earlier: NodeRecord, later: NodeRecord): NodeRecord {
    const first = earlier.write;
    const second = later.write;
    if (first === undefined || second === undefined) return later;
    const hashes = { dataHash: second.dataHash ?? first.dataHash, aclHash: second.aclHash ?? first.aclHash };
    const extended = { ...earlier, write: { ...first, ...hashes } };
    if (second.action === 'create') return first.action === 'delete' ? extended : later;
    const isOwnData = first.dataHash === hashNodeData(this.#tools, later.data);
    if (first.action === 'create') return isOwnData && second.retry !== true ? extended : later;
    // A resumed job may have read its own temporary ACL. Only a retry knows that another client set the ACL.
    const isOwnAcl = first.aclHash !== undefined && (second.retry !== true || second.aclHash === undefined);
    const { acl, aclMasked } = isOwnAcl || later.acl === null ? earlier : later;
    return { ...later, data: (isOwnData ? earlier : later).data, acl, aclMasked, write: { ...second, ...hashes } };
  }
}
