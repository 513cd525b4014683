/** Implements the option `--field` of `get` and `set`. */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { isSingleAddress, parseAddress, type SettingAddress } from '#core/model/setting-address.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { TimeSlicer, type TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import {
  locateScalar,
  replaceScalar,
  type FieldRefusal,
  type FieldRefusalReason,
} from '#core/values/fields/single-field.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import { findSettingsSyntaxProblem } from '#app/values/core/settings-syntax.ts';
import { ConsoleError, createCommandError, createUsageError } from '../console-error.ts';
import { decodeWithNamedFormat, encodeWithNamedFormat } from '../custom-formats.ts';
import { toStatJson } from '../formats.ts';
import type { CommandInvocation } from '../invocation.ts';
import { findGuessedEncodingOfEdit, openValueForEditing } from '../stored-values.ts';
import type { ConsoleTextKey } from '../texts/texts.ts';
import { throwIfSessionReadOnly } from '../writing/confirm-write.ts';
import { setNodeValue } from '../writing/single-node.ts';

const REFUSAL_TEXTS: Readonly<Record<FieldRefusalReason, ConsoleTextKey>> = {
  tooLarge: 'fieldDataTooLarge',
  unparsable: 'fieldDataInvalid',
  severalPairs: 'fieldSeveralPairs',
  missing: 'fieldMissing',
  notScalar: 'fieldNotScalar',
  duplicateKey: 'fieldDuplicate',
  severalDocuments: 'fieldInSeveralDocuments',
  nestedAndDotted: 'fieldAmbiguous',
  shared: 'fieldShared',
  misread: 'fieldMisread',
  unwritable: 'fieldUnwritable',
};

function readFieldPath(call: CommandInvocation): SettingAddress {
  const field = call.args.text('--field');
  const steps = parseAddress(field);
  if (steps === null || steps.length === 0 || !isSingleAddress(steps)) {
    throw createUsageError('badFieldPath', { field });
  }
  return steps;
}

/** Runs the task without blocking the backend, and throws its refusal. */
async function runFieldTask<Result extends object>(
  call: CommandInvocation,
  path: string,
  text: string,
  task: TimeSlicedTask<Result | FieldRefusal>,
): Promise<Result> {
  const result = await new TimeSlicer(call.host.clock, call.signal).run(task);
  if (!('reason' in result)) return result;

  const { reason, name = '' } = result;
  const problem = reason === 'unparsable' ? findSettingsSyntaxProblem(text, path) : null;
  if (problem !== null) {
    const { syntax, line, cause } = problem;
    throw new ConsoleError('failed', `fieldSyntax.${cause}`, { path, syntax, line: String(line) }, 'fieldDataInvalid');
  }

  throw createCommandError(REFUSAL_TEXTS[reason], { path, field: call.args.text('--field'), name });
}

/** Returns the value of the field as UTF-8. */
export async function getField(call: CommandInvocation, path: string, data: Uint8Array | null): Promise<Uint8Array> {
  const steps = readFieldPath(call);
  const { text, opened } = decodeValueAsText(data ?? EMPTY_BYTES);
  if (opened.stopped !== null) throw opened.stopped;

  const content = (text ?? '').replace(/^\ufeff/, '');
  const { scalar } = await runFieldTask(call, path, content, locateScalar(content, steps, path));
  return encodeUtf8(scalar.value);
}

/** Replaces the field, and writes only if the znode still has the version that was read. */
export async function setField(
  call: CommandInvocation,
  path: string,
  value: string,
  typedVersion = -1,
  isFromFile = false,
): Promise<void> {
  const steps = readFieldPath(call);
  if (call.args.isEnabled('-p')) throw createUsageError('fieldAndCreate');
  throwIfSessionReadOnly(call.session);

  const { data: stored, stat } = await call.client.getData(path, call.readOptions);
  if (typedVersion !== -1 && typedVersion !== stat.version) throw new KeeperError(ErrorCode.BadVersion, path);

  const hasFormat = call.args.has('--format');
  const data = hasFormat ? await decodeWithNamedFormat(call, path, stored) : stored;
  const { text, encode } = openValueForEditing(data, path);

  const isString = call.args.isEnabled('--string');
  const replacement = replaceScalar(text, steps, value, { name: path, isFromFile, isString });
  const { text: edited, oldType, newType } = await runFieldTask(call, path, text, replacement);
  if (edited === text) {
    call.printResult(null, { path, stat: toStatJson(stat), unchanged: true });
    call.printStat(stat);
    return call.note('nothingToDo');
  }

  if (oldType !== newType && oldType !== 'null' && !isString) {
    call.warn('fieldTypeChanges', { field: call.args.text('--field'), oldType, newType });
  }
  const encoding = findGuessedEncodingOfEdit(data, text, edited);
  if (encoding !== null) call.warn('encodingGuessed', { path, encoding });

  if (!hasFormat) return setNodeValue(call, path, encode(edited), stat.version);
  const formatted = await encodeWithNamedFormat(call, path, encode(edited));
  return setNodeValue(call, path, formatted.data, stat.version, 'one', formatted.decoded);
}
