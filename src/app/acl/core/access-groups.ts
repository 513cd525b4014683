/** Groups znodes by ACL for an access report. Memory use depends on the number of groups, not of znodes. */

import { toCanonicalAclKey } from '#core/model/acl-change.ts';
import { formatPerms, hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import { reportLimit, type IncompleteReasons } from '#core/model/completeness.ts';
import type { AccessEntry, AccessGroup } from '../contract/access-report.ts';
import { MAX_ACL_SCAN_GROUPS, MAX_ACL_SCAN_PATHS, MAX_PATHS_PER_ACL_GROUP } from '../contract/acl-editor.ts';

export class AccessGroups {
  readonly #groups = new Map<string, AccessGroup>();
  /** The number of each hash, by digest user. */
  readonly #passwords = new Map<string, Map<string, number>>();
  #pathCount = 0;
  #firstUngroupedPath: string | undefined;

  /** The groups, in the order of their first znodes. */
  get groups(): AccessGroup[] {
    return [...this.#groups.values()];
  }

  get incomplete(): IncompleteReasons {
    const path = this.#firstUngroupedPath;
    return reportLimit(path !== undefined, 'results', MAX_ACL_SCAN_GROUPS, path);
  }

  /** Counts a znode, and returns its group. Returns undefined if there are too many groups. */
  add(path: string, acl: readonly Acl[], parentGroup: AccessGroup | undefined): AccessGroup | undefined {
    const group = this.#findGroup(acl);
    if (group === undefined) {
      this.#firstUngroupedPath ??= path;
      return undefined;
    }

    group.count++;
    if (group !== parentGroup) this.#addTopmost(group, path);
    return group;
  }

  #addTopmost({ topmost }: AccessGroup, path: string): void {
    topmost.count++;
    const hasRoom = topmost.count <= MAX_PATHS_PER_ACL_GROUP && this.#pathCount < MAX_ACL_SCAN_PATHS;
    if (topmost.count > 1 && !hasRoom) return;
    topmost.paths.push(path);
    this.#pathCount++;
  }

  #findGroup(acl: readonly Acl[]): AccessGroup | undefined {
    const key = toCanonicalAclKey(acl);
    if (!this.#groups.has(key) && this.#groups.size < MAX_ACL_SCAN_GROUPS)
      this.#groups.set(key, {
        acl: acl.map((entry) => this.#toEntry(entry)),
        hashesHidden: hasMaskedDigest(acl),
        count: 0,
        topmost: { count: 0, paths: [] },
      });
    return this.#groups.get(key);
  }

  #toEntry(entry: Acl): AccessEntry {
    const { scheme, id } = entry.id;
    const perms = formatPerms(entry.perms);
    if (scheme !== 'digest') return { user: `${scheme}:${id}`, perms };

    const user = `digest:${id.replace(/:.*/s, '')}`;
    if (hasMaskedDigest([entry])) return { user, perms };

    const numbers = this.#passwords.get(user) ?? new Map<string, number>();
    const password = numbers.get(id) ?? numbers.size + 1;
    this.#passwords.set(user, numbers.set(id, password));
    return { user, perms, ...(password > 1 && { password }) };
  }
}
