/** Keeps a program that has failed before it printed anything from erasing a value through `set PATH @-`. */

import type { HazardFinding } from '#core/model/hazards.ts';
import type { CommandInvocation } from '../invocation.ts';

/** Whether the data of `set` comes from standard input, and that is no regular file. An empty file is deliberate. */
export function setsFromPipe({ name, args, host }: CommandInvocation): boolean {
  const word = args.word('data');
  return name === 'set' && word?.plain === true && word.text === '@-' && host.machine.isInputPiped?.() === true;
}

/** @param hasData Returns whether the znode has data now. */
export async function findEmptyInputHazards(
  call: CommandInvocation,
  path: string,
  hasData: () => boolean | Promise<boolean>,
): Promise<HazardFinding[]> {
  if (!setsFromPipe(call) || call.args.isEnabled('--accept-empty')) return [];

  // The command has read the input already, and gets the same bytes again.
  const input = await call.host.machine.readFile('-', Infinity);
  return input.length === 0 && (await hasData()) ? [{ kind: 'emptyInput', count: 1, paths: [path] }] : [];
}
