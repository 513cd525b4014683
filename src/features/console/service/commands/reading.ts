/** The console commands that change the current directory or read a single znode. */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { decodeWithNamedFormat } from '../custom-formats.ts';
import { saveValueToFile } from '../files.ts';
import {
  formatHexDump,
  formatSegmentList,
  toZnodeLinkSegment,
  toStatJson,
  formatZkCliStat,
  znodeDataToJsonFields,
} from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { decodeStoredValue, formatValueForDisplay } from '../stored-values.ts';
import { forEachNodeWithChildNames, iterateNames, listOneZnode } from '../traversal.ts';
import { getField } from './fields.ts';
import { printChildSummaries } from './listing.ts';
import { BASIC_COMMAND_USAGES } from './basic-usages.ts';

async function ls(call: CommandInvocation): Promise<void> {
  const { args } = call;
  const path = call.path();
  if (args.isEnabled('-R')) {
    // Print in the order of ZKUtil.visitSubTreeDFS: first all children of a znode, then the subtree of each child.
    const print = (each: string): void => call.printResult([toZnodeLinkSegment(each)], { path: each });
    return forEachNodeWithChildNames(call, path, 0, (node) => {
      if (node.path === path) print(path);
      for (const name of iterateNames(node.children)) print(joinPath(node.path, name));
    });
  }
  const listed = await listOneZnode(call, path);
  const children = listed.children.toSorted();
  if (args.isEnabled('-l')) return printChildSummaries(call, path, children);
  const parts = children.map((name) => toZnodeLinkSegment(joinPath(path, name), name));
  call.printResult(null, { path, children, stat: toStatJson(listed.stat) });
  if (args.isEnabled('-1')) for (const part of parts) call.printResult([part], null);
  else
    call.printResult(
      args.has('sep') ? children.map(escapeForDisplay).join(args.text('sep')) : formatSegmentList(parts),
      null,
    );
  call.printStat(listed.stat, args.isEnabled('-s') || call.name === 'ls2');
  if (/^(?:true|false)$/i.test(args.text('watch')) && !args.has('sep')) call.hint('differsLs');
}

async function get(call: CommandInvocation): Promise<void> {
  const { args } = call;
  const path = call.path();
  const { data: stored, stat } = await call.client.getData(path, call.readOptions);
  call.state.seen.set(path, stat);
  const plain = args.has('--format') ? await decodeWithNamedFormat(call, path, stored) : stored;
  const data = await selectData(call, path, plain);
  if (args.has('-o')) await saveValueToFile(call, call.fileName('-o'), data ?? EMPTY_BYTES);
  else if (call.scope.flags.json)
    call.printResult(null, {
      path,
      ...(data !== null && args.isEnabled('-b') ? { base64: data.toBase64() } : znodeDataToJsonFields(data)),
      stat: toStatJson(stat),
    });
  else printValue(call, data);
  call.printStat(stat);
}

/** Applies the options `--field` and `--decode`. */
async function selectData(call: CommandInvocation, path: string, data: Uint8Array | null): Promise<Uint8Array | null> {
  if (call.args.has('--field')) return getField(call, path, data);
  return data !== null && call.args.isEnabled('--decode') ? decodeStoredValue(data, path) : data;
}

function printValue(call: CommandInvocation, data: Uint8Array | null): void {
  if (data !== null && call.args.isEnabled('-b', '-x'))
    return call.print('data', call.args.isEnabled('-b') ? data.toBase64() : formatHexDump(data));
  if (call.output.piped) return call.output.bytes(data ?? EMPTY_BYTES);
  if (data === null) return call.print('data', 'null');
  const { text, layers } = formatValueForDisplay(data);
  if (layers !== '') call.note('shownThrough', { layers, bytes: data.length });
  call.print('data', [{ text: text.replaceAll('\r\n', '\n').replace(/\n$/, ''), isValue: true }]);
}

async function stat(call: CommandInvocation): Promise<void> {
  const path = call.path();
  const found = await call.client.exists(path, call.readOptions);
  if (found.stat === null) throw new KeeperError(ErrorCode.NoNode, path);
  call.printResult(formatZkCliStat(found.stat, call.host.machine), { path, stat: toStatJson(found.stat) });
  if (!call.args.has('path')) call.hint('differsStat');
}

async function cd(call: CommandInvocation): Promise<void> {
  const { state, args, signal } = call;
  const path = args.text('path') === '-' ? state.previousDirectory : call.path(args.word('path')?.text ?? '/');
  if (!(await znodeExists(call.client, path, { signal }))) throw new KeeperError(ErrorCode.NoNode, path);
  state.previousDirectory = state.directory;
  state.directory = path;
}

export const znodeReadCommands: ConsoleCommandGroup = {
  ls: { usage: BASIC_COMMAND_USAGES.ls, older: 'watch sep', run: ls },
  ls2: { usage: '[path]', older: 'watch', run: ls },
  get: { usage: BASIC_COMMAND_USAGES.get, older: 'watch', aliases: ['cat'], run: get },
  stat: { usage: BASIC_COMMAND_USAGES.stat, older: 'watch pretty_date', aliases: ['exists'], run: stat },
  cd: { usage: '[path]', run: cd },
  pwd: {
    usage: '',
    needs: 'nothing',
    run: (call) => call.printResult([toZnodeLinkSegment(call.path())], { path: call.path() }),
  },
  sync: {
    usage: 'path',
    async run(call) {
      const { zxid } = await call.client.sync(call.path(), call.readOptions);
      call.printResult('Sync is OK', { path: call.path(), zxid });
    },
  },
  getAllChildrenNumber: {
    usage: 'path',
    async run(call) {
      const count = await call.client.getAllChildrenNumber(call.path(), call.readOptions);
      call.printResult(String(count), { path: call.path(), count });
    },
  },
  getEphemerals: {
    usage: '[path]',
    async run(call) {
      const ephemerals = (
        await call.client.getEphemerals(call.path(call.args.text('path') || '/'), call.readOptions)
      ).toSorted();
      call.printResult(formatSegmentList(ephemerals.map((path) => toZnodeLinkSegment(path))), { ephemerals });
    },
  },
};
