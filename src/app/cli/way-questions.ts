/** What the way to a server asks (platform/way/ssh), put to the person at the terminal. */

import { onCancel, type CancelSignal } from '../../core/base/signal.ts';
import type { AskPerson, WayAnswer, WayQuestion } from '../service/ports.ts';
import type { Terminal } from './terminal.ts';

/**
 * For `WaySettings.ask`. One question at a time: those of several connections wait for each other.
 *
 * @returns undefined without a terminal: whoever would ask fails at once then, and says what to do
 */
export function terminalAsker(terminal: Terminal): AskPerson | undefined {
  if (!terminal.isTty) return undefined;
  let last: Promise<unknown> = Promise.resolve();
  return (question, signal) => {
    if (question.kind === 'notice') return notice(terminal, question, signal);
    const answer = last.then(() => (signal.aborted ? null : put(terminal, question, signal)));
    last = answer;
    return answer;
  };
}

async function put(
  terminal: Terminal,
  { kind, through, text, refused }: WayQuestion,
  signal: CancelSignal,
): Promise<WayAnswer | null> {
  const again = refused ? 'This was not accepted. ' : '';
  const asked = `${again}SSH to ${through} asks:\n${text} `;
  const answer =
    kind === 'hostKey' || kind === 'confirm'
      ? await terminal.ask(asked, signal)
      : await terminal.askHidden(asked, signal);
  return answer === null ? null : { text: answer, keep: false };
}

/** There is nothing to type (a key has to be touched): it is over when ssh goes on. */
function notice(terminal: Terminal, { through, text }: WayQuestion, signal: CancelSignal): Promise<null> {
  terminal.say(`SSH to ${through}: ${text}\n`);
  return new Promise((resolve) => {
    onCancel(signal, () => resolve(null));
  });
}
