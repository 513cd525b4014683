/** Chooses the znodes whose values are fetched before the user opens them. */

import { watch, type Ref } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { useValueCacheStore } from '#app/subscriptions/view/value-cache.ts';
import { STATUS_NOTE_ROW_INDEX, type FlatTree } from '../rows/flat-tree.ts';
import { ROW_HIGHLIGHT_MS, type ChildList } from './child-list.ts';
import type { RowsByPath } from './visible-rows.ts';

/** The number of rows to read in the direction of an arrow key. */
const ROWS_AHEAD = 3;

interface ReadAheadDeps {
  readonly connectionId: string;
  readonly model: FlatTree;
  readonly rows: Readonly<Ref<RowsByPath<'tree.stats'> | null>>;
  readonly getChildList: (path: string) => ChildList | null;
}

const hasJustChanged = (list: ChildList | null): boolean =>
  list?.added !== undefined &&
  list.added.afterZxid !== list.listed?.stat.pzxid &&
  performance.now() - list.added.atMs < ROW_HIGHLIGHT_MS;

/** Create this inside an effect scope. */
export class TreeReadAhead {
  readonly #deps: ReadAheadDeps;
  readonly #cache = useValueCacheStore();

  constructor(deps: ReadAheadDeps) {
    this.#deps = deps;
    const { connectionId, rows, getChildList } = deps;
    watch(rows, (now, before) => {
      const appeared: string[] = [];
      for (const [path, { stat, locked }] of now ?? []) {
        this.#cache.checkStat(connectionId, path, locked === true ? null : stat);
        // Rows that another client adds are left to polling, so that an idle window sends no further requests.
        if (before?.has(path) !== true && !hasJustChanged(getChildList(getParentPath(path) ?? ''))) appeared.push(path);
      }
      this.#read(appeared, false);
    });
  }

  /** Returns the cached stat of a row whose own stat has not arrived. It may be outdated, so it is only for display. */
  getProvisionalStat(path: string): Stat | null {
    const { connectionId, rows } = this.#deps;
    return rows.value?.has(path) === true ? null : (this.#cache.get(connectionId, path)?.stat ?? null);
  }

  /** Reads a row on which the pointer rests. */
  readRow(path: string): void {
    this.#read([path], true);
  }

  /** Reads the rows after or before a row. */
  readFrom(row: number, direction: 1 | -1): void {
    const { model } = this.#deps;
    const paths = Array.from({ length: ROWS_AHEAD }, (_, at) => row + (at + 1) * direction)
      .filter((each) => each >= 0 && each < model.rowCount && model.at(each).index !== STATUS_NOTE_ROW_INDEX)
      .map((each) => model.pathOf(model.at(each)));
    this.#read(paths, true);
  }

  #read(paths: readonly string[], isLikely: boolean): void {
    const { connectionId, rows } = this.#deps;
    const mayBeReadable = (path: string): boolean => {
      const row = rows.value?.get(path);
      return row === undefined || (row.stat !== null && row.locked !== true);
    };
    this.#cache.readAhead(connectionId, paths.filter(mayBeReadable), isLikely);
  }
}
