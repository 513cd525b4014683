/** What stands before every write of the console. */

import { isTyped } from '../../../../core/model/visible-text.ts';
import { throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import { ConsoleError, misuse, refusal } from '../console-error.ts';
import type { Invocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';

/**
 * - harmless: nothing is lost, and nobody is asked
 * - one: a person is asked on production
 * - risky: a person is always asked; a script goes on
 * - many: a person is asked, and a script needs `--yes`
 */
export type Weight = 'harmless' | 'one' | 'risky' | 'many';

interface Proposal {
  readonly weight: Weight;
  /** One sentence on what is about to be done. */
  readonly what: string;
  /** Prints the details, where anybody will look at them. */
  readonly preview?: () => void;
  /** What has to be typed on production in place of a yes. */
  readonly name?: string;
  /** Of another ensemble than the console's. */
  readonly session?: ConsoleSession;
}

/** @throws ConsoleError */
export function refuseReadOnly({ readOnly, name }: ConsoleSession): void {
  if (readOnly) throw refusal('readOnly', { name });
}

/**
 * Returns only when the write may be sent.
 *
 * @returns whether a person has seen it
 * @throws ConsoleError: read-only, declined, nobody to ask, or a dry run; CancelledError
 */
export async function consent(
  call: Invocation,
  { weight, what, preview, name, session = call.session }: Proposal,
): Promise<boolean> {
  const {
    output,
    signal,
    flags: { yes, dryRun },
  } = call.scope;
  refuseReadOnly(session);
  session.beforeWrite?.();
  const asks =
    !yes && (weight === 'many' || (output.canAsk && (weight === 'risky' || (weight === 'one' && session.production))));
  if (!asks && !dryRun) {
    call.state.writeStarted = true;
    return false;
  }
  output.progress(null);
  preview?.();
  call.print('note', what);
  if (dryRun) throw new ConsoleError('done', 'dryRun');
  if (!output.canAsk) throw misuse('notConfirmed');
  const byName = session.production && name !== undefined;
  const question = call.text(byName ? 'askName' : session.production ? 'askProduction' : 'ask', {
    ensemble: session.name,
    path: name ?? '',
  });
  const answer = (await output.ask(question, signal))?.trim() ?? '';
  throwIfCancelled(signal);
  if (byName ? !isTyped(answer, name) : !/^(?:y|yes|是)$/i.test(answer)) throw refusal('declined');
  // It may have been made read-only while the question stood.
  refuseReadOnly(session);
  call.state.writeStarted = true;
  return true;
}
