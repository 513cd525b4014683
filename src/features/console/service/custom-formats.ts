/** Implements the option `--format` of `get` and `set`. */

import { areBytesEqual, concatBytes } from '#core/base/bytes.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { UsageError } from '#core/model/errors.ts';
import { prependChroot } from '#core/model/znode-path.ts';
import { maskSecretsInLines } from '#core/values/znode-secrets.ts';
import { listConnectionFormats } from '#app/values/core/custom-formats.ts';
import { decodeWithFormat, encodeWithFormat, type FormatContext } from '#app/values/service/format-codec.ts';
import { createCommandError, createUsageError } from './console-error.ts';
import type { CommandInvocation } from './invocation.ts';
import { confirmWrite } from './writing/confirm-write.ts';
import type { DecodedWrite } from './writing/review-value.ts';
import { printLineDiff } from './writing/single-node.ts';

async function findFormat(call: CommandInvocation, path: string): Promise<FormatContext> {
  const name = call.args.text('--format');
  const { formats, runFilter } = await call.host.loadCustomFormats();
  const format = listConnectionFormats(formats, call.session.profileId).find((each) => each.name === name);
  if (format !== undefined) return { runFilter, format, path, signal: call.signal };
  throw createUsageError(formats.some((each) => each.name === name) ? 'formatOfOtherConnection' : 'unknownFormat', {
    name,
  });
}

/** Null stays null. */
export async function decodeWithNamedFormat(
  call: CommandInvocation,
  path: string,
  data: Uint8Array | null,
): Promise<Uint8Array | null> {
  const context = await findFormat(call, path);
  return data && decodeWithFormat(context, data);
}

/** Carriage returns stay in the lines, so that changed line endings appear as a difference. */
const splitLines = (data: Uint8Array): string[] => decodeUtf8(data).split('\n');

/** Encodes a value. If a reader would get something else, the user sees the difference and must confirm the write. */
export async function encodeWithNamedFormat(
  call: CommandInvocation,
  path: string,
  input: Uint8Array,
): Promise<{ readonly data: Uint8Array; readonly decoded: DecodedWrite }> {
  if (call.args.isEnabled('--encode')) throw createUsageError('formatAndEncode');
  const context = await findFormat(call, path);
  const { name } = context.format;
  const { data, decoded } = await encodeWithFormat(context, input);
  if (!areBytesEqual(input, decoded)) {
    const addsNewline = areBytesEqual(concatBytes([input, Uint8Array.of(0x0a)]), decoded);
    call.warn(addsNewline ? 'formatAddsNewline' : 'formatChangesValue', { name });
    const mask = (lines: readonly string[]) => maskSecretsInLines(prependChroot(call.client.chroot, path), lines);
    if (!addsNewline) printLineDiff(call, splitLines(input), splitLines(decoded), mask);
    await confirmWrite(call, { riskLevel: 'many', what: call.text('willWriteChanged', { path }) });
  }
  const decodeStored = async (stored: Uint8Array): Promise<Uint8Array | null> => {
    try {
      return await decodeWithFormat(context, stored);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      if (call.args.isEnabled('--strict')) throw createCommandError('undecodableValue', { path, name });
      return null;
    }
  };
  return { data, decoded: { formatName: name, data: decoded, decodeStored } };
}
