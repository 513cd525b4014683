/** The random choices of a scenario: paths, values and ACLs. */

import { createHash } from 'node:crypto';
import { below, seededRandom, type Random } from '../../../src/core/base/random.ts';
import { parseAcl, type Acl } from '../../../src/core/model/acl.ts';
import { joinPath } from '../../../src/core/model/zpath.ts';
import type { Tree } from './world.ts';

const digestOf = (user: string): string =>
  `digest:${user}:${createHash('sha1').update(`${user}:secret`).digest('base64')}`;
export const ALICE = digestOf('alice');
export const BOB = digestOf('bob');
export const OPEN = 'world:anyone:cdrwa';

/** ACLs that give the app every permission. */
const PERMISSIVE_ACLS = [OPEN, OPEN, `${ALICE}:cdrwa,${BOB}:cdrwa`, `${ALICE}:cdrwa,world:anyone:cdrw`];
/** For the app, these ACLs make a znode masked, unreadable, readable only with ADMIN, and read-only, in that order. */
const RESTRICTIVE_ACLS = [
  `world:anyone:cdrw,${BOB}:a`,
  `${BOB}:cdrwa`,
  `${BOB}:cdrwa,${ALICE}:wa`,
  `world:anyone:ra,${BOB}:cdrwa`,
];

export const toAcl = (text: string): Acl[] => text.split(',').map((entry) => parseAcl(entry) as Acl);

export class Choices {
  readonly #random: Random;
  /**
   * Whether this scenario has ACLs that restrict the app. Most scenarios do not, because such ACLs make the model
   * accept many failures.
   */
  readonly #restrictive: boolean;
  #serial = 0;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
    this.#restrictive = seed % 3 === 0;
  }

  chance(percent: number): boolean {
    return below(this.#random, 100) < percent;
  }

  pick<T>(items: readonly T[]): T {
    return items[below(this.#random, items.length)] as T;
  }

  /** Returns a value that has not been used before. */
  value(): string {
    return `v${++this.#serial}`;
  }

  /** Returns an ACL that has not been used before, or occasionally a common one. */
  acl(): string {
    const base = this.pick(this.#restrictive && this.chance(25) ? RESTRICTIVE_ACLS : PERMISSIVE_ACLS);
    return this.chance(25) ? base : this.uniqueAcl(base);
  }

  uniqueAcl(base = OPEN): string {
    return `${base},ip:10.0.${++this.#serial >> 8}.${this.#serial & 255}:r`;
  }

  /** Returns an ACL for the app to set. It may use the `auth` scheme, which the server expands. */
  requestedAcl(): string {
    return this.chance(30) ? this.pick(['auth::cdrwa', 'auth::cdrwa,world:anyone:cdrwa']) : this.acl();
  }

  /** Returns the path of an existing znode below /t. */
  path(tree: Tree): string {
    const paths = [...tree.keys()].filter((path) => path.startsWith('/t/'));
    return paths.length === 0 ? '/t/missing' : this.pick(paths);
  }

  paths(tree: Tree): string[] {
    return [...new Set([this.path(tree), this.path(tree), this.path(tree)])];
  }

  /** Returns a path whose parent exists. There are few names, so the path itself often exists too. */
  childPath(tree: Tree): string {
    return joinPath(this.chance(25) ? '/t' : this.path(tree), this.pick(['a', 'b', 'c', 'd']));
  }
}
