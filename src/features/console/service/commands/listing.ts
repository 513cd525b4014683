/** The console commands that show the structure and size of a subtree. */

import { isEphemeralStat } from '#core/model/stat.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { joinPath, getZnodeName } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { measureSpaceUsage } from '#features/search/service/measure-space.ts';
import { toZnodeLinkSegment, toStatJson } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { forEachNodeWithChildNames, readInOrderedBatches, runConsoleScan } from '../traversal.ts';
import { BASIC_COMMAND_USAGES } from './basic-usages.ts';

/** Prints a table with one row per child: creation time, modification time, owner, size, child count and name. */
export async function printChildSummaries(
  call: CommandInvocation,
  parent: string,
  names: readonly string[],
): Promise<void> {
  const read = async (name: string) => ({
    name,
    stat: await getStatIfReadable(call.client.bulk, joinPath(parent, name), { signal: call.signal }),
  });
  const formatTime = (atMs: bigint): string => call.host.machine.timeText(Number(atMs));
  const formatColumns = (cells: readonly string[]): string =>
    [26, 26, 18, -8, -8].map((width, at) => `${(cells[at] ?? '?').padEnd(width).padStart(-width)}  `).join('');
  if (!call.output.piped)
    call.printResult(
      [{ text: `${formatColumns(['Created', 'Last modified', 'Owner', 'Bytes', 'Children'])}Name`, strong: true }],
      null,
    );
  for await (const { name, stat } of readInOrderedBatches(call, names, read)) {
    if (stat === null) continue;
    const path = joinPath(parent, name);
    const cells =
      stat === undefined
        ? []
        : [
            formatTime(stat.ctime),
            formatTime(stat.mtime),
            isEphemeralStat(stat) ? formatHexId(stat.ephemeralOwner) : '-',
            `${stat.dataLength}`,
            `${stat.numChildren}`,
          ];
    call.printResult([formatColumns(cells), toZnodeLinkSegment(path, name)], {
      path,
      stat: stat === undefined ? null : toStatJson(stat),
    });
  }
}

async function summary(call: CommandInvocation): Promise<void> {
  const { children } = await call.client.bulk.getChildren(call.path(), call.readOptions);
  await printChildSummaries(call, call.path(), children.toSorted().slice(0, call.args.integer(0, 'top') || Infinity));
}

function tree(call: CommandInvocation): Promise<void> {
  const { args } = call;
  // In zk_shell, a single numeric argument is the depth, as in `tree 1`.
  const onlyDepth = /^\d{1,2}$/.test(args.text('path')) && !args.has('max_depth');
  return forEachNodeWithChildNames(
    call,
    onlyDepth ? call.path('') : call.path(),
    args.integer(0, onlyDepth ? 'path' : 'max_depth') ?? 0,
    ({ path, lasts }) => {
      const branches = lasts
        .map((last, at) => (at < lasts.length - 1 ? ['│   ', '    '] : ['├── ', '└── '])[Number(last)])
        .join('');
      call.printResult([branches, toZnodeLinkSegment(path, lasts.length === 0 ? path : getZnodeName(path))], {
        path,
        depth: lasts.length,
      });
    },
  );
}

/** Prints the number of descendants of each znode down to the given depth, as zk_shell's `child_count` does. */
async function childCount(call: CommandInvocation): Promise<void> {
  const levels = call.args.integer(0, 'depth') ?? 1;
  const openSubtrees: { path: string; count: number }[] = [];
  const printFinishedSubtrees = (depth: number): void => {
    for (const each of openSubtrees.splice(depth).reverse())
      call.printResult([toZnodeLinkSegment(each.path), `: ${each.count}`], each);
  };
  await forEachNodeWithChildNames(call, call.path(), 0, ({ path, lasts: { length: depth } }) => {
    if (depth === 0) return;
    printFinishedSubtrees(depth - 1);
    for (const ancestor of openSubtrees) ancestor.count++;
    if (levels === 0 || depth <= levels) openSubtrees.push({ path, count: 0 });
  });
  printFinishedSubtrees(0);
}

async function du(call: CommandInvocation): Promise<void> {
  const top = call.args.integer(1, '--top');
  await runConsoleScan(call, async (context) => {
    const { total, subtrees } = await measureSpaceUsage(context, call.path(), call.args.integer(0, '--depth') ?? 1);
    if (!call.args.has('--top', '--depth')) return call.printResult(String(total.bytes), { ...total });
    if (!call.output.piped)
      call.printResult([{ text: `${'Bytes'.padStart(12)} ${'Znodes'.padStart(9)}  Path`, strong: true }], null);
    for (const each of [total, ...subtrees.toSorted((a, b) => b.bytes - a.bytes).slice(0, top)]) {
      call.printResult(
        [`${String(each.bytes).padStart(12)} ${String(each.nodes).padStart(9)}  `, toZnodeLinkSegment(each.path)],
        {
          ...each,
        },
      );
    }
  });
}

export const treeListingCommands: ConsoleCommandGroup = {
  tree: { usage: BASIC_COMMAND_USAGES.tree, run: tree },
  summary: { usage: '[path] [top]', run: summary },
  child_count: { usage: '[path] [depth]', run: childCount },
  du: { usage: '[--top count] [--depth levels] [--rate znodes] [path]', run: du },
};
