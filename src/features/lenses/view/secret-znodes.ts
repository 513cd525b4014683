/** Decides which znodes hold a product's secrets. It needs no round trip, because a cached value is painted at once. */

import { shallowReactive, shallowRef } from 'vue';
import { isInSubtree } from '#core/model/znode-path.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { matchesBelowAnyRoot, matchPathPattern, splitPathSegments } from '../core/kit/patterns.ts';
import type { ProductRef } from './report-follower.ts';

const matchesBelow = (root: string, pattern: string, path: string): boolean =>
  isInSubtree(path, root) && matchPathPattern(pattern, splitPathSegments(path.slice(root.length))) !== null;

export class SecretZnodes {
  readonly #patternsByLens = shallowRef<Readonly<Record<string, readonly string[]>>>({});
  /** What the explanations say about opened znodes. Each key is a connection ID followed by a path. */
  readonly #states = shallowReactive(new Map<string, 'pending' | 'secret' | 'plain'>());

  /** Never rejects. Without the patterns, a secret is masked when its explanation arrives. */
  async loadPatterns(): Promise<void> {
    this.#patternsByLens.value = await getBackend()
      .call('lenses.listSecretPatterns', {})
      .catch(() => this.#patternsByLens.value);
  }

  has(connectionId: string, path: string, products: readonly ProductRef[]): boolean {
    const state = this.#states.get(connectionId + path);
    if (state === 'secret' || (state === 'pending' && this.#couldBeSecret(path))) return true;
    return products.some(({ lens, root }) =>
      this.#patternsByLens.value[lens]?.some((pattern) => matchesBelow(root, pattern, path)),
    );
  }

  onExplaining(connectionId: string, path: string): void {
    if (!this.#states.has(connectionId + path)) this.#states.set(connectionId + path, 'pending');
  }

  onExplained(connectionId: string, path: string, isSecret: boolean): void {
    const key = connectionId + path;
    if (isSecret || this.#states.get(key) === 'secret') this.#states.set(key, 'secret');
    else if (this.#couldBeSecret(path)) this.#states.set(key, 'plain');
    else this.#states.delete(key);
  }

  /** Whether the znode would be a secret of a product that has not been detected yet. */
  #couldBeSecret(path: string): boolean {
    return Object.values(this.#patternsByLens.value)
      .flat()
      .some((pattern) => matchesBelowAnyRoot(pattern, path));
  }
}
