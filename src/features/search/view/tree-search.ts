/** Scans a connection for the names that the tree's filter matches, and expands the tree to them. */

import { ref } from 'vue';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { usePathListsStore } from '#app/tree/view/stores/path-lists.ts';
import { useTreeStore, type ZnodeTreeController } from '#app/tree/view/stores/tree.ts';
import { escapeRegExp } from '#core/filter/regex-source.ts';
import { quoteFilterText } from '#core/filter/tokenizer.ts';
import { MAX_SEARCH_HITS } from '../contract.ts';
import { ScanController, type ScanSpeed } from './scan-controller.ts';

/** Like the tree's filter, the result has no wildcards, and ignores case unless the text has an upper-case letter. */
const toNameFilter = (text: string): string =>
  `name ~ ${quoteFilterText((text === text.toLowerCase() ? '(?i)' : '') + escapeRegExp(text))}`;

export class TreeSearch {
  readonly scan: ScanController;
  /** `isIncomplete` means that the tree cannot show every match. */
  readonly result = ref({ filter: '', found: 0, isIncomplete: false });
  readonly #tree: ZnodeTreeController;

  constructor(connectionId: string, pace: ScanSpeed) {
    this.scan = new ScanController(connectionId, pace);
    this.#tree = useTreeStore().of(connectionId);
  }

  async run(text: string): Promise<void> {
    const filter = toNameFilter(text);
    this.result.value = { filter, found: 0, isIncomplete: false };
    this.#tree.collapseMatches();
    await this.scan.run(
      '/',
      (params, signal) =>
        usePathListsStore().record(params.connectionId, '/', (withPaths) =>
          getBackend().call('search.run', { ...params, filter, zoneMinutes: 0, withPaths }, { signal }),
        ),
      (hits) => void this.#show(hits.map(({ path }) => path)),
    );
  }

  async #show(paths: readonly string[]): Promise<void> {
    const result = this.result.value;
    const { matches, model } = this.#tree;
    result.found += paths.length;
    const isWithinLimit = (await matches.show(paths)) && result.found < MAX_SEARCH_HITS;
    // A parent may also have too many children to be listed.
    result.isIncomplete ||= !isWithinLimit || paths.some((path) => model.locate(path) === null);
    if (!isWithinLimit && result === this.result.value) this.scan.stop();
  }
}
