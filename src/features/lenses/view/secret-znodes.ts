/** Decides which znodes hold a product's secrets. It needs no round trip, because a cached value is painted at once. */

import { shallowRef } from 'vue';
import { globToRegexSource } from '#core/filter/regex-source.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import { createPathMatcher, splitPathSegments } from '../core/kit/path-matcher.ts';
import type { ProductRef } from './report-follower.ts';

// RE2 would be a tenth of the window's first script, and the backend has already validated these globs.
const { matchesBelowAnyRoot, matchPathPattern } = createPathMatcher(
  (glob) => new RegExp(`^(?:${globToRegexSource(glob, false)})$`, 'su'),
);

const matchesBelow = (root: string, pattern: string, path: string): boolean =>
  isInSubtree(path, root) && matchPathPattern(pattern, splitPathSegments(path.slice(root.length))) !== null;

export class SecretZnodes {
  readonly #patternsByLens = shallowRef<Readonly<Record<string, readonly string[]>>>({});
  /** What the explanations say about opened znodes. Each key is a connection ID followed by a path. */
  readonly #states = shallowRef<ReadonlyMap<string, 'pending' | 'secret' | 'plain'>>(new Map());

  /** Never rejects. Without the patterns, a secret is masked when its explanation arrives. */
  async loadPatterns(): Promise<void> {
    this.#patternsByLens.value = await getBackend()
      .call('lenses.listSecretPatterns', {})
      .catch(() => this.#patternsByLens.value);
  }

  has(connectionId: string, path: string, products: readonly ProductRef[]): boolean {
    const state = this.#states.value.get(connectionId + path);
    if (state === 'secret' || (state === 'pending' && this.#couldBeSecret(path))) return true;
    return products.some(({ lens, root }) =>
      this.#patternsByLens.value[lens]?.some((pattern) => matchesBelow(root, pattern, path)),
    );
  }

  onExplaining(connectionId: string, path: string): void {
    const key = connectionId + path;
    // Each change notifies all readers, so an ordinary znode gets no entry.
    const isOrdinary = Object.keys(this.#patternsByLens.value).length > 0 && !this.#couldBeSecret(path);
    if (!isOrdinary && !this.#states.value.has(key)) setInMapRef(this.#states, key, 'pending');
  }

  onExplained(connectionId: string, path: string, isSecret: boolean): void {
    const key = connectionId + path;
    if (isSecret || this.#states.value.get(key) === 'secret') setInMapRef(this.#states, key, 'secret');
    else if (this.#couldBeSecret(path)) setInMapRef(this.#states, key, 'plain');
    else if (this.#states.value.has(key)) deleteFromMapRef(this.#states, key);
  }

  /** Whether the znode would be a secret of a product that has not been detected yet. */
  #couldBeSecret(path: string): boolean {
    return Object.values(this.#patternsByLens.value)
      .flat()
      .some((pattern) => matchesBelowAnyRoot(pattern, path));
  }
}
