/** Shows the prompts of an SSH route (host key, password and so on) on the terminal. */

import { onCancel, type CancelSignal } from '../../core/base/signal.ts';
import type { AskPerson, WayAnswer, WayQuestion } from '../service/ports.ts';
import type { Terminal } from './terminal.ts';

/**
 * Creates the prompt function for a route's settings. Prompts from several connections are queued and shown one at a
 * time.
 *
 * @returns undefined if there is no terminal. A route that needs a prompt then fails immediately, with instructions.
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

/**
 * Shows a notice that needs no input, such as a request to touch a security key. The promise resolves when ssh
 * continues.
 */
function notice(terminal: Terminal, { through, text }: WayQuestion, signal: CancelSignal): Promise<null> {
  terminal.say(`SSH to ${through}: ${text}\n`);
  return new Promise((resolve) => {
    onCancel(signal, () => resolve(null));
  });
}
