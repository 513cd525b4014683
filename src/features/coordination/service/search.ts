/**
 * Visits every znode below a path, and inspects more closely wherever a znode is ephemeral or has a recipe's name.
 * Memory use does not grow with the tree: only the current candidates and the results are held.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { isWithin, joinPath } from '../../../core/model/zpath.ts';
import { recogniseSequence } from '../../../core/recipes/naming.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { Control } from '../../../core/transfer/control.ts';
import type { Endpoint } from '../../../core/transfer/endpoint.ts';
import { isLeft, type SourceEntry } from '../../../core/transfer/source.ts';
import { LiveWalk } from '../../../core/transfer/walk/live-walk.ts';
import { findCandidates } from './candidates.ts';
import type { Findable } from './find.ts';
import { lookAt, type Found, type LookWish } from './look.ts';
import type { NodeReader } from '../../../app/service/scan/nodes.ts';
import { isEmptyFolder } from './places.ts';

/** The scan stops after finding this many recipes. */
export const FOUND_MAX = 10_000;
const EMPTY_MAX = 100_000;
const AT_ONCE_MAX = 16;

export interface SearchParts {
  readonly endpoint: Endpoint;
  readonly reader: NodeReader;
  readonly wish: LookWish;
  readonly control: Control;
  readonly onProgress: (nodes: number, found: number) => void;
}

/** @throws The same errors as the tree walk of an export, or CancelledError. */
export async function searchBelow(
  root: string,
  { endpoint, reader, wish, control, onProgress }: SearchParts,
  signal: CancelSignal,
): Promise<Findable> {
  await endpoint.prepare();
  const walk = new LiveWalk(endpoint, root, {
    ephemerals: true,
    acl: false,
    data: false,
    within: null,
    kinds: null,
    since: null,
  });
  const found: Found[] = [];
  const empty: string[] = [];
  const seen = new Seen();
  let nodes = 0;
  const look = async (paths: readonly string[]): Promise<void> => {
    await mapPooled(paths.slice(0, FOUND_MAX - found.length), AT_ONCE_MAX, signal, async (path) => {
      const looked = await lookAt(reader, path, wish);
      if (looked?.kind === 'found') found.push(looked.found);
    });
  };
  for await (const batch of walk.read(null)) {
    for (let taken = 0; taken < batch.length;) taken += await control.grant(batch.length - taken);
    const candidates: string[] = [];
    for (const entry of batch) {
      const path = entry.path === '' ? root : joinPath(root, entry.path);
      candidates.push(...seen.see(path, entry));
      if (!isLeft(entry) && entry.stat !== null && isEmptyFolder(path, entry.stat)) {
        if (recogniseSequence({ path, stat: entry.stat, children: [] }) !== null) candidates.push(path);
        else if (empty.length < EMPTY_MAX) empty.push(path);
      }
      if (isLeft(entry) && entry.left === 'unreadable') reader.note(path);
    }
    nodes += batch.length;
    await look(candidates);
    onProgress(nodes, found.length);
    if (found.length >= FOUND_MAX) break;
  }
  return { found, empty, more: found.length >= FOUND_MAX };
}

/**
 * Removes duplicate candidates. A candidate is remembered only while the walk is inside the subtree that could produce
 * it again.
 */
class Seen {
  #open: { readonly folder: string; readonly scope: string }[] = [];

  /** Returns the candidates for this znode that have not been returned before. */
  see(path: string, entry: SourceEntry): string[] {
    this.#open = this.#open.filter(({ scope }) => isWithin(path, scope));
    const isEphemeral = !isLeft(entry) && entry.stat !== null && entry.stat.ephemeralOwner !== 0n;
    const candidates = findCandidates(path, isEphemeral);
    const [scope = path] = candidates;
    const fresh = candidates.filter((folder) => !this.#open.some((each) => each.folder === folder));
    this.#open.push(...fresh.map((folder) => ({ folder, scope })));
    return fresh;
  }
}
