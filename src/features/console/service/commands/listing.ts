/** The console commands that show the structure and size of a subtree. */

import { statIfShown } from '../../../../core/client/presence.ts';
import { joinPath, nodeName } from '../../../../core/model/zpath.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { measureSpace } from '../../../search/service/measure-space.ts';
import { pathPart, statFields } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { eachListing, inOrder, withWalk } from '../walking.ts';

/** Prints a table with one row per child: creation time, modification time, owner, size, child count and name. */
export async function printSummary(call: Invocation, parent: string, names: readonly string[]): Promise<void> {
  const read = async (name: string) => ({
    name,
    stat: await statIfShown(call.client, joinPath(parent, name), { signal: call.signal }),
  });
  const time = (atMs: bigint): string => call.host.machine.timeText(Number(atMs));
  const columns = (cells: readonly string[]): string =>
    [26, 26, 18, -8, -8].map((width, at) => `${(cells[at] ?? '?').padEnd(width).padStart(-width)}  `).join('');
  if (!call.output.piped)
    call.result(
      [{ text: `${columns(['Created', 'Last modified', 'Owner', 'Bytes', 'Children'])}Name`, strong: true }],
      null,
    );
  for await (const { name, stat } of inOrder(call, names, read)) {
    if (stat === null) continue;
    const path = joinPath(parent, name);
    const cells =
      stat === undefined
        ? []
        : [
            time(stat.ctime),
            time(stat.mtime),
            stat.ephemeralOwner === 0n ? '-' : formatId(stat.ephemeralOwner),
            `${stat.dataLength}`,
            `${stat.numChildren}`,
          ];
    call.result([columns(cells), pathPart(path, name)], { path, stat: stat === undefined ? null : statFields(stat) });
  }
}

async function summary(call: Invocation): Promise<void> {
  const { children } = await call.client.getChildren(call.path(), call.reading);
  await printSummary(call, call.path(), children.toSorted().slice(0, call.args.integer(0, 'top') || Infinity));
}

function tree(call: Invocation): Promise<void> {
  const { args } = call;
  // In zk_shell, a single numeric argument is the depth, as in `tree 1`.
  const onlyDepth = /^\d{1,2}$/.test(args.text('path')) && !args.has('max_depth');
  return eachListing(
    call,
    onlyDepth ? call.path('') : call.path(),
    args.integer(0, onlyDepth ? 'path' : 'max_depth') ?? 0,
    ({ path, lasts }) => {
      const branches = lasts
        .map((last, at) => (at < lasts.length - 1 ? ['│   ', '    '] : ['├── ', '└── '])[Number(last)])
        .join('');
      call.result([branches, pathPart(path, lasts.length === 0 ? path : nodeName(path))], {
        path,
        depth: lasts.length,
      });
    },
  );
}

/** Prints the number of descendants of each znode down to the given depth, as zk_shell's `child_count` does. */
async function childCount(call: Invocation): Promise<void> {
  const levels = call.args.integer(0, 'depth') ?? 1;
  const open: { path: string; count: number }[] = [];
  const closeDownTo = (depth: number): void => {
    for (const each of open.splice(depth).reverse()) call.result([pathPart(each.path), `: ${each.count}`], each);
  };
  await eachListing(call, call.path(), 0, ({ path, lasts: { length: depth } }) => {
    if (depth === 0) return;
    closeDownTo(depth - 1);
    for (const above of open) above.count++;
    if (levels === 0 || depth <= levels) open.push({ path, count: 0 });
  });
  closeDownTo(0);
}

async function du(call: Invocation): Promise<void> {
  const top = call.args.integer(1, '--top');
  await withWalk(call, async (walking) => {
    const { total, subtrees } = await measureSpace(walking, call.path(), call.args.integer(0, '--depth') ?? 1);
    if (!call.args.has('--top', '--depth')) return call.result(String(total.bytes), { ...total });
    if (!call.output.piped)
      call.result([{ text: `${'Bytes'.padStart(12)} ${'Nodes'.padStart(9)}  Path`, strong: true }], null);
    for (const each of [total, ...subtrees.toSorted((a, b) => b.bytes - a.bytes).slice(0, top)]) {
      call.result([`${String(each.bytes).padStart(12)} ${String(each.nodes).padStart(9)}  `, pathPart(each.path)], {
        ...each,
      });
    }
  });
}

export const listingCommands: CommandGroup = {
  tree: { usage: '[path] [max_depth]', run: tree },
  summary: { usage: '[path] [top]', run: summary },
  child_count: { usage: '[path] [depth]', run: childCount },
  du: { usage: '[--top count] [--depth levels] [--rate nodes] [path]', run: du },
};
