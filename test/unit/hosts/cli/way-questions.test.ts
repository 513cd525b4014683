/** Tests how SSH prompts are shown at the terminal. */

import { expect, test } from 'vitest';
import type { Terminal } from '../../../../src/app/cli/terminal.ts';
import { terminalAsker } from '../../../../src/app/cli/way-questions.ts';
import type { AskPerson, WayQuestion } from '../../../../src/app/service/ports.ts';

const question = (kind: WayQuestion['kind'], more: Partial<WayQuestion> = {}): WayQuestion => ({
  kind,
  through: 'bastion',
  about: null,
  text: `${kind}?`,
  fingerprint: null,
  refused: false,
  canKeep: false,
  ...more,
});

function begin(): { readonly ask: AskPerson; readonly seen: string[]; readonly answer: (text: string | null) => void } {
  const seen: string[] = [];
  let settle: (text: string | null) => void = () => undefined;
  const put =
    (how: string) =>
    (text: string, over?: { addEventListener(type: 'abort', fn: () => void): void }): Promise<string | null> => {
      seen.push(`${how}: ${text}`);
      return new Promise((resolve) => {
        settle = resolve;
        over?.addEventListener('abort', () => resolve(null));
      });
    };
  const terminal: Terminal = {
    isTty: true,
    ask: put('shown'),
    askHidden: put('hidden'),
    say: (text) => void seen.push(`said: ${text}`),
  };
  return { ask: terminalAsker(terminal) as AskPerson, seen, answer: (text) => settle(text) };
}
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('a password prompt hides its input, a host key prompt does not, and prompts are shown one at a time', async () => {
  const { ask, seen, answer } = begin();
  const { signal } = new AbortController();
  const first = ask(question('password', { refused: true }), signal);
  const second = ask(question('hostKey'), signal);
  await turn();
  expect(seen).toStrictEqual(['hidden: This was not accepted. SSH to bastion asks:\npassword? ']);
  answer('secret');
  expect(await first).toStrictEqual({ text: 'secret', keep: false });
  await turn();
  expect(seen.at(-1)).toBe('shown: SSH to bastion asks:\nhostKey? ');
  answer(null);
  expect(await second).toBeNull();
});

test('an aborted prompt lets the next one start, and a notice does not block other prompts', async () => {
  const { ask, seen, answer } = begin();
  const over = new AbortController();
  const notice = ask(question('notice'), over.signal);
  const gone = ask(question('code'), over.signal);
  const next = ask(question('password'), new AbortController().signal);
  await turn();
  over.abort();
  expect([await notice, await gone]).toStrictEqual([null, null]);
  await turn();
  answer('secret');
  expect((await next)?.text).toBe('secret');
  expect(seen).toStrictEqual([
    'said: SSH to bastion: notice?\n',
    'hidden: SSH to bastion asks:\ncode? ',
    'hidden: SSH to bastion asks:\npassword? ',
  ]);
});

test('there is no prompter without a terminal', () => {
  const terminal: Terminal = {
    isTty: false,
    ask: () => Promise.resolve(null),
    askHidden: () => Promise.resolve(null),
    say: () => undefined,
  };
  expect(terminalAsker(terminal)).toBeUndefined();
});
