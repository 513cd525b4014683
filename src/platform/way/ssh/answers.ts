/**
 * The answers to what ssh asks for one bastion. Must hold: what was taken once is not asked again while the tunnel is in
 * use; a kept password is tried once and never again after it was refused; only what was taken is kept.
 */

import type { AskPerson, WayAnswer, WayQuestion, WaySettings } from '../../../services/ports.ts';
import type { DialError } from '../dial.ts';
import { readPrompt, type Prompt } from './ssh-prompts.ts';
import { tunnelError } from './ssh-report.ts';

/** Whoever uses the tunnel: asked for the answers, with the password that is kept for it. */
export interface TunnelUser {
  readonly ask: AskPerson | undefined;
  readonly keepSecret: WaySettings['keepSecret'];
  readonly secret: string | undefined;
}

interface Given extends WayAnswer {
  readonly prompt: Prompt;
  readonly user: TunnelUser;
}

/** What is the same at the next login. Codes are not, and a PIN may only be wrong a few times. */
const LASTING: readonly WayQuestion['kind'][] = ['password', 'passphrase'];

export class Answers {
  readonly #through: string;
  readonly #taken = new Map<string, string>();
  readonly #users = new Map<TunnelUser, AbortController>();
  readonly #refusedSecrets = new Set<string>();

  /** @param through the bastion, as the person calls it */
  constructor(through: string) {
    this.#through = through;
  }

  add(user: TunnelUser): void {
    this.#users.set(user, new AbortController());
  }

  /** What it was being asked is put to somebody else who uses the tunnel. */
  remove(user: TunnelUser): void {
    const gone = this.#users.get(user);
    this.#users.delete(user);
    gone?.abort();
  }

  /** The answers to one ssh. @param onGivenUp the person does not want to, or nobody is there: the ssh has to end */
  forLogin(onGivenUp: (error: DialError) => void): LoginAnswers {
    return new LoginAnswers(this, this.#through, onGivenUp);
  }

  /** An answer that needs no person. */
  known(prompt: Prompt, tried: ReadonlySet<string>): string | null {
    if (!LASTING.includes(prompt.kind)) return null;
    const taken = this.#taken.get(prompt.text);
    if (taken !== undefined) return taken;
    for (const { secret } of this.#users.keys()) {
      if (secret !== undefined && !tried.has(secret) && !this.#refusedSecrets.has(secret)) return secret;
    }
    return null;
  }

  refused(prompt: Prompt, answer: string): void {
    this.#taken.delete(prompt.text);
    this.#refusedSecrets.add(answer);
  }

  /** Nobody said whether it was right. */
  unjudged({ prompt, text }: Given): void {
    if (LASTING.includes(prompt.kind)) this.#taken.set(prompt.text, text);
  }

  taken({ prompt, text, keep, user }: Given): void {
    if (!LASTING.includes(prompt.kind)) return;
    this.#taken.set(prompt.text, text);
    this.#refusedSecrets.delete(text);
    if (keep) user.keepSecret?.('ssh', text);
  }

  /** @returns null when the person gave up; `nobody` when there is none to ask */
  async ask(
    question: WayQuestion,
    over: AbortSignal,
  ): Promise<(WayAnswer & { readonly user: TunnelUser }) | 'nobody' | null> {
    for (;;) {
      const found = [...this.#users].find(([{ ask }]) => ask !== undefined);
      if (found === undefined) return 'nobody';
      const [user, gone] = found;
      const canKeep = question.canKeep && user.keepSecret !== undefined;
      const answer = await user.ask?.({ ...question, canKeep }, AbortSignal.any([over, gone.signal]));
      if (answer !== null && answer !== undefined) return { ...answer, user };
      if (over.aborted || !gone.signal.aborted) return null;
    }
  }
}

/** One ssh: it asks again when an answer was wrong. */
export class LoginAnswers {
  readonly #all: Answers;
  readonly #through: string;
  readonly #onGivenUp: (error: DialError) => void;
  readonly #last = new Map<string, Given | string>();
  readonly #tried = new Set<string>();
  /** Whether a person answered anything. */
  askedPerson = false;

  constructor(all: Answers, through: string, onGivenUp: (error: DialError) => void) {
    this.#all = all;
    this.#through = through;
    this.#onGivenUp = onGivenUp;
  }

  /** @returns null: there is none */
  readonly answer = async (text: string, hint: string, over: AbortSignal): Promise<string | null> => {
    const prompt = readPrompt(text, hint);
    const last = this.#last.get(prompt.text);
    if (last !== undefined) this.#all.refused(prompt, typeof last === 'string' ? last : last.text);
    const known = this.#all.known(prompt, this.#tried);
    if (known !== null) {
      this.#tried.add(known);
      this.#last.set(prompt.text, known);
      return known;
    }
    const question = {
      ...prompt,
      through: this.#through,
      refused: last !== undefined,
      canKeep: LASTING.includes(prompt.kind),
    };
    const answer = await this.#all.ask(question, over);
    if (answer === 'nobody')
      this.#onGivenUp(
        tunnelError(this.#through, 'NobodyToAsk', nobodyToAsk(prompt, this.#through, last !== undefined)),
      );
    // A notice, and any question, may also end because ssh goes on.
    else if (answer === null && !over.aborted) this.#onGivenUp(givenUp(prompt, this.#through));
    if (answer === null || answer === 'nobody') return null;
    this.askedPerson = true;
    this.#last.set(prompt.text, { ...answer, prompt });
    return answer.text;
  };

  /** The host was gone before it could say whether the last answers were right. */
  unjudged(): void {
    for (const given of this.#last.values()) if (typeof given !== 'string') this.#all.unjudged(given);
    this.#last.clear();
  }

  /** The host has let us in: the last answers were right. */
  accepted(): void {
    for (const given of this.#last.values()) if (typeof given !== 'string') this.#all.taken(given);
    this.#last.clear();
  }
}

function givenUp({ kind, about }: Prompt, through: string): DialError {
  if (kind === 'hostKey')
    return tunnelError(through, 'HostKeyRefused', `the host key of ${about ?? 'the host'} was not accepted`);
  return tunnelError(through, 'LoginCancelled', 'the login was cancelled; open the connection again to be asked again');
}

/** @param refused an answer that was handed in was not taken */
function nobodyToAsk({ kind, about, text }: Prompt, through: string, refused: boolean): string {
  const here = 'nobody can be asked here';
  const handIn = 'set ZOOSCOPE_SSH_PASSWORD';
  if (kind === 'hostKey')
    return `the host key of ${about ?? 'the host'} is not known, and ${here}: run "ssh ${through}" once in a terminal, and compare the fingerprint`;
  if (kind === 'passphrase' && refused) return `the passphrase that was given is not that of the key ${about ?? ''}`;
  if (kind === 'passphrase')
    return `the key ${about ?? ''} has a passphrase, and ${here}: ${handIn}, or add the key to the agent with ssh-add`;
  if (kind === 'password' && refused) return `the password that was given for ${about ?? 'it'} was refused`;
  return `it asks "${text}", and ${here}: ${kind === 'password' ? `${handIn}, or ` : ''}use a key of the agent, or a terminal`;
}
