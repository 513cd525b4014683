/** Collects the znodes that a job deletes, for its summary. */

import { formatCount, formatQuantity } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';

const MAX_LISTED = 50;
/** Bounds the memory for a job that deletes a huge number of siblings. */
const MAX_SUBTREES = 100_000;

export class DeletedZnodeList {
  /** The first deleted paths. */
  readonly paths: string[] = [];
  #subtrees: { readonly path: string; readonly nodes: number }[] = [];

  /** A move is left out, because its znodes continue to exist at the destination. */
  addResults(task: TransferOperationAndOperands, items: readonly JobNodeResult[]): void {
    if (task.verb !== 'import' && task.verb !== 'copy' && task.verb !== 'delete') return;
    const root = task.verb === 'delete' ? task.at.path : task.to.path;
    for (const { action, path } of items) if (action === 'remove') this.#add(toAbsolutePath(root, path));
  }

  /** A job reports each znode after its descendants. */
  #add(path: string): void {
    if (this.paths.length < MAX_LISTED) this.paths.push(path);
    let nodes = 1;
    while (this.#subtrees.length > 0 && isInSubtree(this.#subtrees.at(-1)?.path ?? '', path))
      nodes += this.#subtrees.pop()?.nodes ?? 0;
    if (this.#subtrees.length < MAX_SUBTREES) this.#subtrees.push({ path, nodes });
  }

  /**
   * Lists every znode if there are few, and otherwise the largest subtrees.
   *
   * @param count The number of deleted znodes, including those of an interrupted run.
   * @param hint Says where the complete list is.
   */
  format(count: number, hint: string): string[] {
    const shown =
      count <= MAX_LISTED
        ? this.paths.toSorted().map((path) => ({ path, nodes: 1 }))
        : this.#subtrees.toSorted((a, b) => b.nodes - a.nodes).slice(0, MAX_LISTED);
    const lines = shown.map(
      ({ path, nodes }) =>
        `${escapeForDisplay(path)}${nodes > 1 ? ` and ${formatQuantity(nodes - 1, 'descendant')}` : ''}`,
    );
    const more = count - shown.reduce((sum, { nodes }) => sum + nodes, 0);
    if (more > 0) lines.push(`and ${formatCount(more)} more`);
    return shown.length < count ? [...lines, `(${hint})`] : lines;
  }
}
