/**
 * Answers the prompts that ssh shows while it logs in to one SSH tunnel host, the destination.
 *
 * Once ssh has accepted an answer, the user is not asked for it again while the tunnel is in use. Only accepted answers
 * are saved. If a saved password is refused, it is not tried again.
 *
 * A saved password is sent only to the destination, never to a jump host. A saved key passphrase is never sent to any
 * host.
 */

import type { MessageText } from '#core/base/keyed-message.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { sshMessages } from '#core/messages/ssh.ts';
import type { RoutePrompter, RoutePromptAnswer, RoutePromptRequest, RouteSettings } from '#app/shared/service/ports.ts';
import type { DialError } from '../dial.ts';
import type { LoginNoticeChannels } from '../login-wait.ts';
import { formatSavedSshSecret, parseSavedSshSecret, type SavedSshSecret } from './saved-secret.ts';
import type { SshPrompt } from './ssh-prompts.ts';
import { createSshTunnelError } from './ssh-output-parser.ts';

/**
 * A connection or job that uses an SSH tunnel. It gives the tunnel its saved SSH secret, a function that prompts the
 * user, and a function that saves a new secret.
 */
export interface SshTunnelConsumer {
  readonly promptUser: RoutePrompter | undefined;
  readonly logNotice?: RouteSettings['logNotice'];
  readonly keepSecret: RouteSettings['keepSecret'];
  readonly secret: string | undefined;
}

/**
 * Identifies where a prompt comes from. With ProxyJump, several ssh processes prompt in turn, possibly with the same
 * text.
 */
export interface SshPromptOrigin {
  readonly pid: number;
  /** The host that ssh is logging in to, as `user@host:port`. Null if the ssh process does not report the host. */
  readonly hop: string | null;
  /** True only if the prompt is known to come from the destination and not from a jump host. */
  readonly isDestination: boolean;
}

interface LocatedPrompt extends SshPrompt, SshPromptOrigin {}

interface GivenAnswer {
  readonly prompt: LocatedPrompt;
  readonly text: string;
  /**
   * The connection or job for which this answer must be saved. It is null unless the user typed the answer and chose to
   * save it.
   */
  readonly saveFor: SshTunnelConsumer | null;
}

/**
 * Returns a map key that identifies the secret that a prompt asks for. For a password, the key includes the host,
 * because each jump host has its own password. For a key passphrase it does not, because the same key file can be used
 * for every host.
 */
const getSecretScope = ({ kind, text, hop }: LocatedPrompt): string => (kind === 'password' ? `${hop} ${text}` : text);

/**
 * Returns the key for the set of refused secrets. For a password, the key depends on the host but not on the prompt. A
 * refused password is therefore never sent to the same host again, even for another authentication method.
 */
const getRefusalKey = ({ kind, text, hop }: LocatedPrompt, secret: string): string =>
  `${kind === 'password' ? hop : text}\n${secret}`;

/**
 * Returns whether the connection's saved SSH secret may be used to answer this prompt. A password is sent only to the
 * destination host, never to a jump host. A key passphrase is allowed for any host, because it never leaves this
 * machine.
 */
const allowsSavedSecret = ({ kind, isDestination }: LocatedPrompt): boolean =>
  kind === 'passphrase' || (kind === 'password' && isDestination);

/**
 * The kinds of prompt whose answers are reused at the next login. One-time codes are excluded because they change. PINs
 * are excluded because a security key allows only a few wrong attempts.
 */
const REUSABLE_PROMPT_KINDS: readonly RoutePromptRequest['kind'][] = ['password', 'passphrase'];

export class SshPromptResponder {
  readonly #destination: string;
  readonly #acceptedAnswers = new Map<string, string>();
  readonly #consumers = new Map<SshTunnelConsumer, AbortController>();
  readonly #refusedSecrets = new Set<string>();
  /** Maps each saved secret of unknown kind to whether it is the passphrase of a private key. */
  readonly #isPassphrase = new Map<string, boolean>();

  /** @param destination The bastion's name as the user entered it. */
  constructor(destination: string) {
    this.#destination = destination;
  }

  add(consumer: SshTunnelConsumer): void {
    this.#consumers.set(consumer, new AbortController());
  }

  /**
   * Unregisters a connection or job that no longer uses the tunnel. If it is showing a prompt, the prompt is shown
   * again through another connection or job that uses the tunnel.
   */
  remove(consumer: SshTunnelConsumer): void {
    const removal = this.#consumers.get(consumer);
    this.#consumers.delete(consumer);
    removal?.abort();
  }

  /**
   * Creates the responder for one run of ssh.
   *
   * @param onAbandoned Called if the user cancels or cannot be prompted. The caller must then stop ssh.
   */
  createLoginResponder(onAbandoned: (error: DialError) => void): SshLoginResponder {
    return new SshLoginResponder(this, this.#destination, onAbandoned);
  }

  get #savedSecrets(): SavedSshSecret[] {
    return [...this.#consumers.keys()].flatMap(({ secret }) =>
      secret === undefined ? [] : [parseSavedSshSecret(secret)],
    );
  }

  /**
   * For each saved secret of unknown kind, tests whether it unlocks a private key. Call this before answering a
   * password prompt, so that a key's passphrase is never sent to a host.
   *
   * It is not enough to wait for a passphrase prompt. ssh shows none if the host rejects the key, or if ssh-agent
   * already holds the key.
   */
  async findPassphrases(unlocksKey: (secret: string) => Promise<boolean>): Promise<void> {
    for (const { text, kind } of this.#savedSecrets) {
      if (kind !== null || this.#isPassphrase.has(text)) continue;
      // A secret that cannot be tested is treated as a passphrase, so that it is never sent to a host.
      this.#isPassphrase.set(text, await unlocksKey(text).catch(() => true));
    }
  }

  #isKnownPassphrase({ text, kind }: SavedSshSecret): boolean {
    return kind === null ? this.#isPassphrase.get(text) === true : kind === 'passphrase';
  }

  /** Whether any saved secret is known to be the passphrase of a key. Such a secret is never sent as a password. */
  get hasSavedPassphrase(): boolean {
    return this.#savedSecrets.some((secret) => this.#isKnownPassphrase(secret));
  }

  /**
   * Returns a saved or previously given answer to an SSH prompt. Returns null if the user must be asked.
   *
   * @param current The answers that were given earlier in this login and have not been refused.
   */
  findKnownAnswer(prompt: LocatedPrompt, current: readonly GivenAnswer[]): string | null {
    if (!REUSABLE_PROMPT_KINDS.includes(prompt.kind)) return null;
    const scope = getSecretScope(prompt);
    const earlier = current.find((given) => prompt.kind === 'passphrase' && getSecretScope(given.prompt) === scope);
    const accepted = earlier?.text ?? this.#acceptedAnswers.get(scope);
    if (accepted !== undefined) return accepted;
    if (!allowsSavedSecret(prompt)) return null;
    for (const saved of this.#savedSecrets) {
      const secret = saved.text;
      if (this.#refusedSecrets.has(getRefusalKey(prompt, secret))) continue;
      if (prompt.kind === 'password' && this.#isKnownPassphrase(saved)) continue;
      // Skip a saved secret if this login has already used it and the prompt asks for a password. Such a secret either
      // unlocked a key file or was already sent to a host, so it must not be sent as a password now.
      if (prompt.kind === 'passphrase' || !current.some(({ text }) => text === secret)) return secret;
    }
    return null;
  }

  markRefused({ prompt, text }: GivenAnswer): void {
    this.#acceptedAnswers.delete(getSecretScope(prompt));
    this.#refusedSecrets.add(getRefusalKey(prompt, text));
  }

  /** Remembers an answer that the host neither accepted nor refused, so that the next attempt reuses it. */
  markUnconfirmed({ prompt, text }: GivenAnswer): void {
    if (REUSABLE_PROMPT_KINDS.includes(prompt.kind)) this.#acceptedAnswers.set(getSecretScope(prompt), text);
  }

  markAccepted({ prompt, text, saveFor }: GivenAnswer): void {
    if (!REUSABLE_PROMPT_KINDS.includes(prompt.kind)) return;
    this.#acceptedAnswers.set(getSecretScope(prompt), text);
    this.#refusedSecrets.delete(getRefusalKey(prompt, text));
    const kind = prompt.kind === 'passphrase' ? 'passphrase' : 'password';
    if (kind === 'passphrase') this.#isPassphrase.set(text, true);
    if (allowsSavedSecret(prompt)) saveFor?.keepSecret?.('ssh', formatSavedSshSecret(text, kind));
  }

  /** The consumers' functions that show what a login waits for. */
  get noticeChannels(): Required<LoginNoticeChannels> {
    const consumers = [...this.#consumers.keys()];
    const canPrompt = consumers.some(({ promptUser }) => promptUser !== undefined);
    return {
      ask: canPrompt ? (notice, signal) => this.promptUser(notice, signal).then(() => null) : undefined,
      logNotice: consumers.find(({ logNotice }) => logNotice !== undefined)?.logNotice,
    };
  }

  /**
   * Shows a prompt through the first consumer that can prompt.
   *
   * @returns The answer, null if the prompt was cancelled, or `noConsumer` if no consumer can prompt.
   */
  async promptUser(
    question: RoutePromptRequest,
    signal: CancelSignal,
  ): Promise<(RoutePromptAnswer & { readonly user: SshTunnelConsumer }) | 'noConsumer' | null> {
    for (;;) {
      const found = [...this.#consumers].find(([{ promptUser }]) => promptUser !== undefined);
      if (found === undefined) return 'noConsumer';
      const [consumer, removal] = found;
      const canKeep = question.canKeep && consumer.keepSecret !== undefined;
      const prompt = createCancelSource(signal);
      const removeListener = onCancel(removal.signal, () => prompt.cancel());
      const answer = await consumer.promptUser?.({ ...question, canKeep }, prompt.signal);
      removeListener();
      prompt.release();
      if (answer !== null && answer !== undefined) return { ...answer, user: consumer };
      if (signal.aborted || !removal.signal.aborted) return null;
    }
  }
}

/**
 * Answers the prompts of one SSH login. An answer counts as wrong if the same ssh process asks for the same secret
 * again.
 */
export class SshLoginResponder {
  readonly #responder: SshPromptResponder;
  readonly #destination: string;
  readonly #onAbandoned: (error: DialError) => void;
  readonly #lastAnswers = new Map<string, GivenAnswer>();
  /** Whether the user answered any prompt during this login. */
  hasUserAnswered = false;

  constructor(responder: SshPromptResponder, destination: string, onAbandoned: (error: DialError) => void) {
    this.#responder = responder;
    this.#destination = destination;
    this.#onAbandoned = onAbandoned;
  }

  /** Returns the answer to a prompt, or null if no answer is available. */
  async answer(rawPrompt: SshPrompt, origin: SshPromptOrigin, signal: AbortSignal): Promise<string | null> {
    const prompt = { ...rawPrompt, ...origin };
    const key = `${origin.pid} ${origin.hop} ${getSecretScope(prompt)}`;

    const last = this.#lastAnswers.get(key);
    if (last !== undefined) this.#reject(last);

    const known = this.#responder.findKnownAnswer(prompt, [...this.#lastAnswers.values()]);
    if (known !== null) {
      this.#lastAnswers.set(key, { prompt, text: known, saveFor: null });
      return known;
    }

    const question = {
      ...rawPrompt,
      through: this.#destination,
      refused: last !== undefined,
      canKeep: allowsSavedSecret(prompt),
    };
    const answer = await this.#responder.promptUser(question, signal);
    if (answer === 'noConsumer') this.#onAbandoned(this.#explainMissingAnswer(prompt, last !== undefined));
    // Abandon the login only if the user cancelled the prompt. If `signal` is aborted, the prompt closed because ssh no
    // longer needs an answer, and the login continues.
    else if (answer === null && !signal.aborted)
      this.#onAbandoned(createCancelledLoginError(prompt, this.#destination));

    if (answer === null || answer === 'noConsumer') return null;
    this.hasUserAnswered = true;
    this.#lastAnswers.set(key, { prompt, text: answer.text, saveFor: answer.keep ? answer.user : null });
    return answer.text;
  }

  #explainMissingAnswer(prompt: LocatedPrompt, refused: boolean): DialError {
    const isWithheld = prompt.kind === 'password' && prompt.isDestination && this.#responder.hasSavedPassphrase;
    const why = isWithheld
      ? sshMessages.passphraseWithheld()
      : explainNonInteractiveFailure(prompt, this.#destination, refused);
    return createSshTunnelError(this.#destination, 'PromptUnavailable', why);
  }

  /**
   * Records that ssh refused an answer, and forgets the answer. A key passphrase may also have been given for earlier
   * jump hosts in this login. Those copies are forgotten too.
   */
  #reject(wrong: GivenAnswer): void {
    this.#responder.markRefused(wrong);
    for (const [key, { prompt }] of this.#lastAnswers)
      if (getSecretScope(prompt) === getSecretScope(wrong.prompt)) this.#lastAnswers.delete(key);
  }

  /** Records that the SSH host disconnected before it accepted or refused the latest answers to its prompts. */
  markUnconfirmed(): void {
    for (const given of this.#lastAnswers.values()) this.#responder.markUnconfirmed(given);
    this.#lastAnswers.clear();
  }

  /** Records that the login succeeded, so the latest answers were correct. */
  markAccepted(): void {
    for (const given of this.#lastAnswers.values()) this.#responder.markAccepted(given);
    this.#lastAnswers.clear();
  }
}

function createCancelledLoginError({ kind, about }: SshPrompt, destination: string): DialError {
  if (kind === 'hostKey')
    return createSshTunnelError(
      destination,
      'HostKeyRefused',
      sshMessages.hostKeyRejected({ host: about ?? destination }),
    );
  return createSshTunnelError(destination, 'LoginCancelled', sshMessages.loginCancelled());
}

/**
 * Explains why the login failed when no user can be prompted.
 *
 * @param refused Whether a supplied secret was already tried and refused.
 */
function explainNonInteractiveFailure(
  { kind, about, text, isDestination }: LocatedPrompt,
  destination: string,
  refused: boolean,
): MessageText {
  if (kind === 'hostKey') return sshMessages.cannotPromptForHostKey({ host: about ?? destination, destination });
  if (kind === 'passphrase' && refused) return sshMessages.wrongPassphrase({ key: about ?? '' });
  if (kind === 'passphrase') return sshMessages.cannotPromptForPassphrase({ key: about ?? '' });
  if (kind === 'password' && !isDestination)
    return sshMessages.jumpHostNeedsPassword({ jumpHost: about ?? '', destination });
  if (kind === 'password' && refused) return sshMessages.wrongPassword({ user: about ?? destination });
  return kind === 'password'
    ? sshMessages.cannotPromptForPassword({ prompt: text })
    : sshMessages.cannotPrompt({ prompt: text });
}
