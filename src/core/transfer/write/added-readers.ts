/**
 * Keeps one stated ACL for a whole tree from giving a new znode in a private folder a reader whom that folder excludes.
 * Digest users are compared by name, so that the verdict does not depend on who may see the hashes.
 */

import { compareAcls, maskDigestHashes } from '../../model/acl-comparison.ts';
import { formatUserName, Perms, type Acl } from '../../model/acl.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { isEphemeralStat } from '../../model/stat.ts';
import { asNodeRecord } from '../source.ts';
import { NodeReader, type NodeMetadataResult } from '../walk/node-reader.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { ignoreOwnLogin } from './acl-rules.ts';
import type { RuleContext } from './rule-context.ts';
import { isCreate, type WriteRule } from './step.ts';

const MAX_SIBLINGS = 100;

/** A znode on the path to the current pair. */
interface Folder {
  readonly pair: ZnodeEntryPair;
  excludedReaders?: Promise<readonly Acl[]>;
}

/** Returns the entries of `acl` that let a client read who cannot read under `other`. */
const listAddedReaders = (other: readonly Acl[], acl: readonly Acl[]): Acl[] =>
  compareAcls(maskDigestHashes(other), maskDigestHashes(acl)).gained.filter(({ perms }) => (perms & Perms.READ) !== 0);

/** Adds `excludedReaders` to the findings of each new znode that would get some. */
export function findExcludedReaders(pairs: ZnodePairStream, context: RuleContext): ZnodePairStream | undefined {
  const { newAcl } = context.run.options;
  return newAcl && new ExcludedReaderFinder(context, ignoreOwnLogin(newAcl)).observe(pairs);
}

export function guardExcludedReaders({ run, raise }: RuleContext): WriteRule | undefined {
  if (run.options.newAcl === undefined) return undefined;

  return (step) => {
    const { excludedReaders } = step.findings;
    if (isCreate(step) && excludedReaders !== undefined) raise('addsReader', step.path, excludedReaders.join(', '));
    return step;
  };
}

class ExcludedReaderFinder {
  readonly #context: RuleContext;
  readonly #stated: readonly Acl[];
  readonly #reader: NodeReader;
  readonly #folders: Folder[] = [];
  /** The results for the parents that precede the checkpoint of a resumed job, or that a selection lacks. */
  readonly #unvisited = new Map<string, Promise<readonly Acl[]>>();

  constructor(context: RuleContext, stated: readonly Acl[]) {
    this.#context = context;
    this.#stated = stated;
    this.#reader = new NodeReader(context.run.endpoint(context.to), true);
  }

  async *observe(pairs: ZnodePairStream): ZnodePairStream {
    for await (const batch of pairs) yield await Promise.all(batch.map((pair) => this.#visit(pair)));
  }

  /** It advances the walk before its first `await`, so the pairs of a batch can be visited concurrently. */
  async #visit(pair: ZnodeEntryPair): Promise<ZnodeEntryPair> {
    const folders = this.#folders;
    while (!isInRelativeSubtree(pair.path, folders.at(-1)?.pair.path ?? pair.path)) folders.pop();
    const nearest = folders.at(-1);
    folders.push({ pair });

    // The parent of the job's root is outside the subtree for which the user has stated the ACL.
    const parent = getRelativeParent(pair.path);
    if (parent === null || pair.b !== null || asNodeRecord(pair.a) === null) return pair;

    const readers = await (nearest?.pair.path === parent
      ? (nearest.excludedReaders ??= this.#judgeVisited(nearest.pair))
      : this.#unvisited.getOrInsertComputed(parent, () => this.#judgeUnvisited(parent)));
    if (readers.length === 0) return pair;
    return { ...pair, findings: { ...pair.findings, excludedReaders: readers.map(({ id }) => formatUserName(id)) } };
  }

  /** A parent that the job creates gets the stated ACL too. */
  async #judgeVisited({ path, b }: ZnodeEntryPair): Promise<readonly Acl[]> {
    const parent = asNodeRecord(b);
    return parent?.stat == null ? [] : this.#judge(path, { acl: parent.acl, stat: parent.stat });
  }

  async #judgeUnvisited(path: string): Promise<readonly Acl[]> {
    const head = await this.#reader.readMetadata(toAbsolutePath(this.#context.to.path, path));
    return head.absent === null ? this.#judge(path, head) : [];
  }

  /** Returns the stated readers whom both a parent and one of its children exclude. An unknown ACL is no evidence. */
  async #judge(path: string, { acl, stat }: Pick<NodeMetadataResult, 'acl' | 'stat'>): Promise<readonly Acl[]> {
    const added = acl === null ? [] : listAddedReaders(acl, this.#stated);
    if (added.length === 0) return [];
    // An empty root is filled for the first time, like one that the job creates.
    if (stat.numChildren === 0) return path === '' ? [] : added;

    const siblings = await this.#readSiblingAcls(path, stat);
    if (siblings.length === 0) return added;
    return added.filter((reader) => siblings.some((sibling) => listAddedReaders(sibling, [reader]).length > 0));
  }

  /** A folder may be more private than the values beside it, so folders count only if there is no value. */
  async #readSiblingAcls(parent: string, stat: NodeMetadataResult['stat']): Promise<(readonly Acl[])[]> {
    const { run, to } = this.#context;
    const path = toAbsolutePath(to.path, parent);
    const listed = await this.#reader.readChildren(path, stat);
    if (listed.absent !== null) return [];

    const length = Math.min(listed.names.count, MAX_SIBLINGS);
    const paths = Array.from({ length }, (_, at) => toAbsolutePath(path, listed.names.at(at)));
    const heads = await run.endpoint(to).scheduler.map(paths, undefined, (each) => this.#reader.readMetadata(each));

    const siblings = heads.filter((head) => head.absent === null).filter((head) => !isEphemeralStat(head.stat));
    const values = siblings.filter((head) => head.stat.dataLength > 0);
    return (values.length > 0 ? values : siblings).flatMap(({ acl }) => (acl === null ? [] : [acl]));
  }
}
