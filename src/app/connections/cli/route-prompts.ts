/** Shows the prompts of an SSH route (host key, password and so on) on the terminal. */

import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import type { RoutePrompter, RoutePromptAnswer, RoutePromptRequest } from '../../shared/service/ports.ts';
import type { Terminal } from '../../shared/cli/terminal.ts';

/** The two sides of a transfer connect concurrently, and share the terminal. */
const lastPrompts = new WeakMap<Terminal, Promise<unknown>>();

/**
 * Creates the function that asks the user questions on the terminal, such as an SSH password, while a connection is
 * opened. Prompts from several connections are queued and shown one at a time.
 *
 * @returns undefined if there is no terminal. A connection that needs a prompt then fails immediately, with
 *   instructions.
 */
export function createTerminalRoutePrompter(terminal: Terminal): RoutePrompter | undefined {
  if (!terminal.isTty) return undefined;
  return (question, signal) => {
    if (question.kind === 'notice') return showNotice(terminal, question, signal);
    const last = lastPrompts.get(terminal) ?? Promise.resolve();
    const answer = last.then(() => (signal.aborted ? null : promptOnTerminal(terminal, question, signal)));
    lastPrompts.set(terminal, answer);
    return answer;
  };
}

async function promptOnTerminal(
  terminal: Terminal,
  { kind, through, text, refused }: RoutePromptRequest,
  signal: CancelSignal,
): Promise<RoutePromptAnswer | null> {
  const retryPrefix = refused ? 'Authentication failed. Try again.\n' : '';
  const prompt = `${retryPrefix}SSH prompt from ${through}:\n${text} `;
  const answer =
    kind === 'hostKey' || kind === 'confirm'
      ? await terminal.prompt(prompt, signal)
      : await terminal.askHidden(prompt, signal);
  return answer === null ? null : { text: answer, keep: false };
}

/**
 * Shows a notice that needs no input, such as a request to touch a security key. The promise resolves when ssh
 * continues.
 */
function showNotice(terminal: Terminal, { through, text }: RoutePromptRequest, signal: CancelSignal): Promise<null> {
  terminal.print(`SSH message from ${through}: ${text}\n`);
  return new Promise((resolve) => {
    onCancel(signal, () => resolve(null));
  });
}
