/**
 * The answers to what ssh asks for one bastion. Must hold: what was taken once is not asked again while the tunnel is in
 * use; a kept password is tried once and never again after it was refused; only what was taken is kept. A saved password
 * belongs to the destination, and is never sent to a jump host. A saved passphrase is never sent to any host.
 */

import type { AskPerson, WayAnswer, WayQuestion, WaySettings } from '../../../app/service/ports.ts';
import type { DialError } from '../dial.ts';
import { formatSavedSecret, parseSavedSecret, type SavedSecret } from './saved-secret.ts';
import type { Prompt } from './ssh-prompts.ts';
import { tunnelError } from './ssh-report.ts';

/** Whoever uses the tunnel: asked for the answers, with the password that is kept for it. */
export interface TunnelUser {
  readonly ask: AskPerson | undefined;
  readonly keepSecret: WaySettings['keepSecret'];
  readonly secret: string | undefined;
}

/** Where a prompt comes from. With ProxyJump, several ssh processes ask in turn, possibly with the same text. */
export interface PromptOrigin {
  readonly pid: number;
  /** The login in progress as `user@host:port`; null if the ssh that asks does not report it. */
  readonly hop: string | null;
  /** False for a jump host, and whenever it is not certain. */
  readonly isDestination: boolean;
}

interface LocatedPrompt extends Prompt, PromptOrigin {}

interface Given {
  readonly prompt: LocatedPrompt;
  readonly text: string;
  /** Who typed the answer and wants it saved; null otherwise. */
  readonly saveFor: TunnelUser | null;
}

/** Names what an answer unlocks: a key file, whichever hop uses it, or one prompt of one hop. */
const secretScope = ({ kind, text, hop }: LocatedPrompt): string => (kind === 'password' ? `${hop} ${text}` : text);

/** A password that a host has refused is not offered to it again, whichever authentication method asks. */
const refusalKey = ({ kind, text, hop }: LocatedPrompt, secret: string): string =>
  `${kind === 'password' ? hop : text}\n${secret}`;

/** A connection has one saved SSH secret. A passphrase stays on this machine, so any hop may use it. */
const allowsSavedSecret = ({ kind, isDestination }: LocatedPrompt): boolean =>
  kind === 'passphrase' || (kind === 'password' && isDestination);

/** What is the same at the next login. Codes are not, and a PIN may only be wrong a few times. */
const LASTING: readonly WayQuestion['kind'][] = ['password', 'passphrase'];

const PASSPHRASE_WITHHELD =
  'the host asks for a password, but the given secret is the passphrase of a key and was not sent: authorize the key on the host, or set PubkeyAuthentication no for the host if the secret is also its password';

export class Answers {
  readonly #through: string;
  readonly #taken = new Map<string, string>();
  readonly #users = new Map<TunnelUser, AbortController>();
  readonly #refusedSecrets = new Set<string>();
  /** For secrets that were saved without their kind: whether each is known to unlock a key. */
  readonly #isPassphrase = new Map<string, boolean>();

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

  get #savedSecrets(): SavedSecret[] {
    return [...this.#users.keys()].flatMap(({ secret }) => (secret === undefined ? [] : [parseSavedSecret(secret)]));
  }

  /**
   * Tests the secrets whose kind is unknown. Call it before a password prompt is answered: ssh does not ask for the
   * passphrase of a key that the host rejects or the agent holds, so the prompts alone do not reveal the kind.
   */
  async findPassphrases(unlocksKey: (secret: string) => Promise<boolean>): Promise<void> {
    for (const { text, kind } of this.#savedSecrets) {
      if (kind !== null || this.#isPassphrase.has(text)) continue;
      // A secret that cannot be tested is not sent.
      this.#isPassphrase.set(text, await unlocksKey(text).catch(() => true));
    }
  }

  #isKnownPassphrase({ text, kind }: SavedSecret): boolean {
    return kind === null ? this.#isPassphrase.get(text) === true : kind === 'passphrase';
  }

  /** Whether a saved secret is withheld from password prompts. */
  get hasSavedPassphrase(): boolean {
    return this.#savedSecrets.some((secret) => this.#isKnownPassphrase(secret));
  }

  /** An answer that needs no person. @param current the answers of this login that were not refused */
  known(prompt: LocatedPrompt, current: readonly Given[]): string | null {
    if (!LASTING.includes(prompt.kind)) return null;
    const scope = secretScope(prompt);
    const earlier = current.find((given) => prompt.kind === 'passphrase' && secretScope(given.prompt) === scope);
    const taken = earlier?.text ?? this.#taken.get(scope);
    if (taken !== undefined) return taken;
    if (!allowsSavedSecret(prompt)) return null;
    for (const saved of this.#savedSecrets) {
      const secret = saved.text;
      if (this.#refusedSecrets.has(refusalKey(prompt, secret))) continue;
      if (prompt.kind === 'password' && this.#isKnownPassphrase(saved)) continue;
      // A secret that this login has used is not sent to a host: it was a passphrase, or has been sent already.
      if (prompt.kind === 'passphrase' || !current.some(({ text }) => text === secret)) return secret;
    }
    return null;
  }

  refused({ prompt, text }: Given): void {
    this.#taken.delete(secretScope(prompt));
    this.#refusedSecrets.add(refusalKey(prompt, text));
  }

  /** Nobody said whether it was right. */
  unjudged({ prompt, text }: Given): void {
    if (LASTING.includes(prompt.kind)) this.#taken.set(secretScope(prompt), text);
  }

  taken({ prompt, text, saveFor }: Given): void {
    if (!LASTING.includes(prompt.kind)) return;
    this.#taken.set(secretScope(prompt), text);
    this.#refusedSecrets.delete(refusalKey(prompt, text));
    const kind = prompt.kind === 'passphrase' ? 'passphrase' : 'password';
    if (kind === 'passphrase') this.#isPassphrase.set(text, true);
    if (allowsSavedSecret(prompt)) saveFor?.keepSecret?.('ssh', formatSavedSecret(text, kind));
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

/** The answers of one login. An answer was wrong if the same ssh process asks for the same secret again. */
export class LoginAnswers {
  readonly #all: Answers;
  readonly #through: string;
  readonly #onGivenUp: (error: DialError) => void;
  readonly #last = new Map<string, Given>();
  /** Whether a person answered anything. */
  askedPerson = false;

  constructor(all: Answers, through: string, onGivenUp: (error: DialError) => void) {
    this.#all = all;
    this.#through = through;
    this.#onGivenUp = onGivenUp;
  }

  /** @returns null: there is none */
  async answer(asked: Prompt, origin: PromptOrigin, over: AbortSignal): Promise<string | null> {
    const prompt = { ...asked, ...origin };
    const key = `${origin.pid} ${origin.hop} ${secretScope(prompt)}`;
    const last = this.#last.get(key);
    if (last !== undefined) this.#reject(last);
    const known = this.#all.known(prompt, [...this.#last.values()]);
    if (known !== null) {
      this.#last.set(key, { prompt, text: known, saveFor: null });
      return known;
    }
    const question = {
      ...asked,
      through: this.#through,
      refused: last !== undefined,
      canKeep: allowsSavedSecret(prompt),
    };
    const answer = await this.#all.ask(question, over);
    if (answer === 'nobody') this.#onGivenUp(this.#explainMissingAnswer(prompt, last !== undefined));
    // A notice, and any question, may also end because ssh goes on.
    else if (answer === null && !over.aborted) this.#onGivenUp(givenUp(prompt, this.#through));
    if (answer === null || answer === 'nobody') return null;
    this.askedPerson = true;
    this.#last.set(key, { prompt, text: answer.text, saveFor: answer.keep ? answer.user : null });
    return answer.text;
  }

  #explainMissingAnswer(prompt: LocatedPrompt, refused: boolean): DialError {
    const isWithheld = prompt.kind === 'password' && prompt.isDestination && this.#all.hasSavedPassphrase;
    const why = isWithheld ? PASSPHRASE_WITHHELD : nobodyToAsk(prompt, this.#through, refused);
    return tunnelError(this.#through, 'NobodyToAsk', why);
  }

  /** Forgets a wrong answer, also where an earlier hop was given it for the same key file. */
  #reject(wrong: Given): void {
    this.#all.refused(wrong);
    for (const [key, { prompt }] of this.#last)
      if (secretScope(prompt) === secretScope(wrong.prompt)) this.#last.delete(key);
  }

  /** The host was gone before it could say whether the last answers were right. */
  unjudged(): void {
    for (const given of this.#last.values()) this.#all.unjudged(given);
    this.#last.clear();
  }

  /** The host has let us in: the last answers were right. */
  accepted(): void {
    for (const given of this.#last.values()) this.#all.taken(given);
    this.#last.clear();
  }
}

function givenUp({ kind, about }: Prompt, through: string): DialError {
  if (kind === 'hostKey')
    return tunnelError(through, 'HostKeyRefused', `the host key of ${about ?? 'the host'} was not accepted`);
  return tunnelError(through, 'LoginCancelled', 'the login was cancelled; open the connection again to be asked again');
}

/** @param refused an answer that was handed in was not taken */
function nobodyToAsk({ kind, about, text, isDestination }: LocatedPrompt, through: string, refused: boolean): string {
  const here = 'nobody can be asked here';
  const handIn = 'set ZOOSCOPE_SSH_PASSWORD';
  if (kind === 'hostKey')
    return `the host key of ${about ?? 'the host'} is not known, and ${here}: run "ssh ${through}" once in a terminal, and compare the fingerprint`;
  if (kind === 'passphrase' && refused) return `the passphrase that was given is not that of the key ${about ?? ''}`;
  if (kind === 'passphrase')
    return `the key ${about ?? ''} has a passphrase, and ${here}: ${handIn}, or add the key to the agent with ssh-add`;
  if (kind === 'password' && !isDestination)
    return `the jump host ${about ?? ''} asks for a password, and a saved password or ZOOSCOPE_SSH_PASSWORD is only sent to ${through}: use a key for the jump host, or run the command in a terminal`;
  if (kind === 'password' && refused) return `the password that was given for ${about ?? 'it'} was refused`;
  return `it asks "${text}", and ${here}: ${kind === 'password' ? `${handIn}, or ` : ''}use a key of the agent, or a terminal`;
}
