/** Several writes as one `multi`. */

import type { MultiOp } from '../../../client/api.ts';
import { Op } from '../../../client/op.ts';
import { CreateMode } from '../../../model/create-mode.ts';
import { ErrorCode } from '../../../model/error-code.ts';
import { KeeperError } from '../../../model/errors.ts';
import { topOf } from '../../../model/zpath.ts';
import { mapPooled } from '../../../tasks/pool.ts';
import type { BeforeImage } from '../../../transfer/api.ts';
import { dataPrint } from '../../../transfer/prints.ts';
import { imageOf } from '../../history/image-of.ts';
import { misuse } from '../console-error.ts';
import { pathPart } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { splitByMode } from '../quoting.ts';
import type { CreatedNode } from '../shell-state.ts';
import { READS_AT_ONCE_MAX } from '../walking.ts';
import { consent } from '../writing/consent.ts';
import { createdNode, recorded } from '../writing/record.ts';
import { typedNode, typedValue, typedVersion } from './writing.ts';

interface Step {
  readonly op: MultiOp;
  readonly path: string;
  /** The value that it leaves. */
  readonly data?: Uint8Array | null;
  /** What History is to keep of the node. */
  readonly keep?: Pick<BeforeImage, 'action' | 'after'>;
}

async function stepOf(part: Invocation): Promise<Step> {
  const { name, args } = part;
  if (!['create', 'set', 'zero', 'delete', 'rm', 'check'].includes(name) || args.on('-p', 'recursive', '--encode')) throw misuse('notInTxn');
  if (name === 'create') {
    const { path, data, mode, acl } = await typedNode(part);
    if (mode === CreateMode.CONTAINER || mode === CreateMode.PERSISTENT_WITH_TTL || mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL) throw misuse('notInTxn');
    return { path, data, op: Op.create(path, data, { mode, acl }) };
  }
  // Within a txn, the second word of zk_shell's rm is a version.
  const [typed, ...more] = args.texts('path');
  if (more.length > 1) throw misuse('extraWord', { word: args.text('path') });
  const [path, version] = [part.target(typed), (more.length > 0 ? args.integer(-1, 'path') : typedVersion(part)) ?? -1];
  if (name === 'check') return { path, op: Op.check(path, version) };
  if (name === 'delete' || name === 'rm') return { path, op: Op.delete(path, version), keep: { action: 'delete' } };
  const data = await typedValue(part);
  return { path, data, op: Op.setData(path, data, version), keep: { action: 'setData', after: dataPrint(part.host.tools, data) } };
}

async function txn(call: Invocation): Promise<void> {
  const { client, signal } = call;
  const steps: Step[] = [];
  const texts = call.args.texts('command');
  for (const { commands, open } of texts.map((text) => splitByMode(text, call.state.quoting))) {
    if (open !== null) throw misuse('unclosed', { quote: open });
    for (const words of commands) if (words.length > 0) steps.push(await stepOf(await call.shell.prepare(words, call.scope)));
  }
  if (steps.length === 0) throw misuse('notInTxn');
  await consent(call, { weight: 'one', what: call.text('willTxn', { count: steps.length }) });
  const lastOfEach = new Map(steps.flatMap(({ path, keep }) => (keep === undefined ? [] : [[path, keep] as const])));
  const images = await mapPooled([...lastOfEach], READS_AT_ONCE_MAX, signal, async ([path, keep]) => {
    const image = await imageOf(client, path, keep.action, signal);
    return image === null ? [] : [{ ...image, ...keep }];
  });
  const values = new Map(steps.flatMap(({ path, data }) => (data === undefined ? [] : [[path, data] as const])));
  const asMade = (paths: readonly string[]): CreatedNode[] => paths.map((path) => ({ ...createdNode(path), print: dataPrint(call.host.tools, values.get(path) ?? null) }));
  const created = await recorded(
    call,
    { kind: 'transfer', path: topOf(steps.map(({ path }) => call.path(path))), images: images.flat(), created: asMade },
    async () => (await client.multi(steps.map(({ op }) => op))).results.flatMap((result) => (result.type === 1 ? [result.path] : [])),
  );
  for (const { path } of steps) call.state.seen.delete(path);
  for (const path of created) call.result(['Created ', pathPart(path)], { path });
}

async function check(call: Invocation): Promise<void> {
  const [path, version] = [call.path(), typedVersion(call)];
  const { stat } = await call.client.exists(path, call.reading);
  if (stat === null || (version !== -1 && stat.version !== version)) throw new KeeperError(stat === null ? ErrorCode.NoNode : ErrorCode.BadVersion, path);
}

export const txnCommands: CommandGroup = {
  txn: { usage: 'command...', aliases: ['multi'], needs: 'write', run: txn },
  check: { usage: 'path version', run: check },
};
