/** Checks that the readers of a znode can use its new value. */

import { findFormatForPath } from '#app/values/core/custom-formats.ts';
import { isEncodedText, isUnencodedText } from '#app/values/service/unencoded-text.ts';
import { describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { HAZARDS, type HazardFinding } from '#core/model/hazards.ts';
import { isSystemPath } from '#core/transfer/path-guards.ts';
import { countSecretMasks } from '#core/values/secrets.ts';
import type { ValueWrite as SyntaxCheckedWrite } from '#core/values/syntax/broken-value.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import { ConsoleError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';
import { findLostFormat } from '../stored-values.ts';
import type { ConsoleTextKey, ConsoleTextParams } from '../texts/texts.ts';
import { findEmptyInputHazards } from './empty-input.ts';
import { createDryRunRefusal, throwIfScriptHasHazards } from './hazard-flags.ts';

/** A value in a custom format, as its readers see it. The warnings and the preview describe that, not the stored bytes. */
export interface DecodedWrite {
  readonly formatName: string;
  readonly data: Uint8Array;
  /** Returns null if the stored value is not in the format. */
  decodeStored(stored: Uint8Array): Promise<Uint8Array | null>;
}

interface ValueWrite {
  readonly path: string;
  readonly data: Uint8Array | null;
}

interface ValueProblem {
  readonly key: ConsoleTextKey;
  readonly params: ConsoleTextParams;
  /** False if the problem rests on a guess, which must not stop a script. */
  readonly isEvident: boolean;
}

/** The old and the new value are those that their readers see. */
interface ValueReview {
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
  readonly hasWarned: boolean;
}

/**
 * Warns if the new value bypasses a custom format, loses the format of the stored value, or gains the mask of a secret.
 *
 * @param stored The value that is replaced, or null if there is none.
 * @throws ConsoleError if a problem is evident, and a script has not accepted it with `--yes`.
 */
export async function reviewNewValue(
  call: CommandInvocation,
  write: ValueWrite,
  stored: Uint8Array | null,
  decoded?: DecodedWrite,
): Promise<ValueReview> {
  const { path } = write;
  const before = decoded && stored ? await decoded.decodeStored(stored) : stored;
  const after = decoded?.data ?? write.data;

  const problems: ValueProblem[] = [];
  if (decoded === undefined) {
    problems.push(...(await findCustomFormatProblems(call, write)), ...findLostFormatProblems(write, stored));
  } else if (stored !== null && before === null) {
    problems.push({ key: 'notInFormat', params: { path, name: decoded.formatName }, isEvident: true });
  }
  if (addsSecretMask(before, after)) problems.push({ key: 'addsMask', params: { path }, isEvident: true });

  const hazards = [
    ...(await findEmptyInputHazards(call, path, () => Boolean((before ?? stored)?.length))),
    ...(await findSyntaxHazards(call, { path, data: after, previous: before })),
  ];
  throwIfUnconfirmed(call, problems, hazards.filter(stopsScript));
  for (const { key, params } of problems) call.warn(key, params);
  for (const hazard of hazards) call.warn('jobWarning', { problem: describeHazardWithAdvice(hazard) });
  if (call.scope.flags.dryRun && hazards.some(stopsScript)) throw createDryRunRefusal();

  return { before, after, hasWarned: problems.length > 0 || hazards.some(stopsScript) };
}

const stopsScript = ({ kind }: HazardFinding): boolean => HAZARDS[kind].effect === 'stops';

/** Only `set` and `txn` replace a whole value with the user's, and have the flag. An edit of one field keeps the syntax valid. */
async function findSyntaxHazards(call: CommandInvocation, write: SyntaxCheckedWrite): Promise<HazardFinding[]> {
  const takesValue = call.name === 'txn' || (call.name === 'set' && !call.args.has('--field'));
  if (!takesValue || call.args.isEnabled('--no-check-syntax')) return [];

  const findSyntaxHazard = await call.host.tools.loadSyntaxCheck();
  const found = await findSyntaxHazard(write);
  return found === null ? [] : [{ kind: found.kind, count: 1, paths: [write.path], details: [found.detail] }];
}

const refusesProblems = ({ output, scope: { flags } }: CommandInvocation): boolean =>
  !output.canAsk && !flags.yes && !flags.dryRun;

/** Unlike `confirmWrite`, this prints no preview, which would put the plain text of an encrypted value into a log. */
function throwIfUnconfirmed(
  call: CommandInvocation,
  problems: readonly ValueProblem[],
  hazards: readonly HazardFinding[],
): void {
  const evident = refusesProblems(call) ? problems.filter(({ isEvident }) => isEvident) : [];
  if (evident.length === 0) return throwIfScriptHasHazards(call, hazards);

  const texts = evident.map(({ key, params }) => call.text(key, params));
  const text = [...hazards.map((hazard) => describeHazardWithAdvice(hazard).text), ...texts].join(' ');
  throw new ConsoleError('usage', 'valueNotConfirmed', { problems: text }, 'notConfirmed');
}

/** Binary data may be encoded already. So may text, which the decoder checks only to avoid a refusal. */
async function findCustomFormatProblems(call: CommandInvocation, { path, data }: ValueWrite): Promise<ValueProblem[]> {
  if (!data?.length || isSystemPath(call.client, path)) return [];

  // A write that names no format must also work if the file of the formats cannot be read.
  const loaded = await call.host.loadCustomFormats().catch(() => null);
  if (loaded === null) return [{ key: 'formatsUnknown', params: { path }, isEvident: false }];

  const format = findFormatForPath(loaded.formats, call.session.profileId, path);
  if (format === null) return [];

  const isText = isUnencodedText(data);
  const context = { runFilter: loaded.runFilter, format, path, signal: call.signal };
  if (isText && refusesProblems(call) && (await isEncodedText(context, data))) return [];
  return [{ key: 'bypassesFormat', params: { path, name: format.name }, isEvident: isText }];
}

function findLostFormatProblems({ path, data }: ValueWrite, stored: Uint8Array | null): ValueProblem[] {
  const lost = findLostFormat(stored, data);
  if (lost === null) return [];

  const { layers, canEncode, isEvident } = lost;
  return [{ key: canEncode ? 'losesLayers' : 'losesFormat', params: { path, layers }, isEvident }];
}

function addsSecretMask(before: Uint8Array | null, after: Uint8Array | null): boolean {
  const count = (value: Uint8Array | null): number =>
    value ? countSecretMasks(decodeValueAsText(value).text ?? '') : 0;
  const masks = count(after);
  return masks > 0 && masks > count(before);
}
