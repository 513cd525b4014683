/** The console commands that change the current directory or read a single znode. */

import { toBase64 } from '../../../../core/base/base64.ts';
import { NO_BYTES } from '../../../../core/base/bytes.ts';
import { isThere } from '../../../../core/client/presence.ts';
import { ErrorCode } from '../../../../core/model/error-code.ts';
import { KeeperError } from '../../../../core/model/errors.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { joinPath } from '../../../../core/model/zpath.ts';
import { saveValue } from '../files.ts';
import { hexText, listParts, pathPart, statFields, statText, valueFields } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { decodedValue, shownValue } from '../stored-values.ts';
import { eachListing } from '../walking.ts';
import { printSummary } from './listing.ts';

async function ls(call: Invocation): Promise<void> {
  const { args } = call;
  const path = call.path();
  if (args.on('-R')) {
    // Print in the order of ZKUtil.visitSubTreeDFS: first all children of a znode, then the subtree of each child.
    const print = (each: string): void => call.result([pathPart(each)], { path: each });
    return eachListing(call, path, 0, (node) => {
      if (node.path === path) print(path);
      for (const name of node.children ?? []) print(joinPath(node.path, name));
    });
  }
  const listed = await call.client.getChildren(path, call.reading);
  const children = listed.children.toSorted();
  if (args.on('-l')) return printSummary(call, path, children);
  const parts = children.map((name) => pathPart(joinPath(path, name), name));
  call.result(null, { path, children, stat: statFields(listed.stat) });
  if (args.on('-1')) for (const part of parts) call.result([part], null);
  else call.result(args.has('sep') ? children.map(visible).join(args.text('sep')) : listParts(parts), null);
  call.printStat(listed.stat, args.on('-s') || call.name === 'ls2');
  if (/^(?:true|false)$/i.test(args.text('watch')) && !args.has('sep')) call.hint('differsLs');
}

async function get(call: Invocation): Promise<void> {
  const { args } = call;
  const path = call.path();
  const { data: stored, stat } = await call.client.getData(path, call.reading);
  call.state.seen.set(path, stat);
  const data = stored !== null && args.on('--decode') ? decodedValue(stored, path) : stored;
  if (args.has('-o')) await saveValue(call, call.fileName('-o'), data ?? NO_BYTES);
  else if (call.scope.flags.json)
    call.result(null, {
      path,
      ...(data !== null && args.on('-b') ? { base64: toBase64(data) } : valueFields(data)),
      stat: statFields(stat),
    });
  else printValue(call, data);
  call.printStat(stat);
}

function printValue(call: Invocation, data: Uint8Array | null): void {
  if (data !== null && call.args.on('-b', '-x'))
    return call.print('data', call.args.on('-b') ? toBase64(data) : hexText(data));
  if (call.output.piped) return call.output.bytes(data ?? NO_BYTES);
  if (data === null) return call.print('data', 'null');
  const { text, layers } = shownValue(data);
  if (layers !== '') call.note('shownThrough', { layers, bytes: data.length });
  call.print('data', text.replaceAll('\r\n', '\n').replace(/\n$/, ''));
}

async function stat(call: Invocation): Promise<void> {
  const path = call.path();
  const found = await call.client.exists(path, call.reading);
  if (found.stat === null) throw new KeeperError(ErrorCode.NoNode, path);
  call.result(statText(found.stat, call.host.machine), { path, stat: statFields(found.stat) });
  if (!call.args.has('path')) call.hint('differsStat');
}

async function cd(call: Invocation): Promise<void> {
  const { state, args, signal } = call;
  const path = args.text('path') === '-' ? state.previousDirectory : call.path(args.word('path')?.text ?? '/');
  if (!(await isThere(call.client, path, { signal }))) throw new KeeperError(ErrorCode.NoNode, path);
  state.previousDirectory = state.directory;
  state.directory = path;
}

export const readingCommands: CommandGroup = {
  ls: { usage: '[-s] [-w] [-R] [-l] [-1] [path]', older: 'watch sep', run: ls },
  ls2: { usage: '[path]', older: 'watch', run: ls },
  get: { usage: '[-s] [-w] [-b] [-x] [--decode] [-o file] path', older: 'watch', aliases: ['cat'], run: get },
  stat: { usage: '[-w] [path]', older: 'watch pretty_date', aliases: ['exists'], run: stat },
  cd: { usage: '[path]', run: cd },
  pwd: { usage: '', needs: 'nothing', run: (call) => call.result([pathPart(call.path())], { path: call.path() }) },
  sync: {
    usage: 'path',
    async run(call) {
      const { zxid } = await call.client.sync(call.path(), call.reading);
      call.result('Sync is OK', { path: call.path(), zxid });
    },
  },
  getAllChildrenNumber: {
    usage: 'path',
    async run(call) {
      const count = await call.client.getAllChildrenNumber(call.path(), call.reading);
      call.result(String(count), { path: call.path(), count });
    },
  },
  getEphemerals: {
    usage: '[path]',
    async run(call) {
      const ephemerals = (
        await call.client.getEphemerals(call.path(call.args.text('path') || '/'), call.reading)
      ).toSorted();
      call.result(listParts(ephemerals.map((path) => pathPart(path))), { ephemerals });
    },
  },
};
