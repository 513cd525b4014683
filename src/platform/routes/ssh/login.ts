/** One run of ssh that logs in: its questions, its words, its end. */

import { spawn, type ChildProcess } from 'node:child_process';
import { openAskDoor, type AskDoor } from './ask-door.ts';
import type { LoginAnswers } from './answers.ts';
import { detectSshVariant } from './askpass-command.ts';
import { isKeyPassphrase } from './key-passphrase.ts';
import type { DialError } from '../dial.ts';
import { readEffectiveConfig, type EffectiveConfig } from './effective-config.ts';
import { FOREGROUND_ARGS, howToGetSsh, PLAIN_WORDS } from './ssh-command.ts';
import { readPrompt, type Prompt } from './ssh-prompts.ts';
import { REFUSALS, SshReport, tunnelError } from './ssh-report.ts';
import type { TunnelParts } from './tunnel.ts';

/** The way of an ssh to its questions. */
export class Login {
  readonly report = new SshReport();
  readonly answers: LoginAnswers;
  readonly #through: string;
  readonly #config: EffectiveConfig | null;
  #askpassListener: AskDoor | null = null;
  /** Why it was ended from here. */
  #givenUp: DialError | null = null;

  private constructor({ to, answers }: TunnelParts, config: EffectiveConfig | null, end: () => void) {
    this.#through = to.destination;
    this.#config = config;
    this.answers = answers.forLogin((error) => {
      this.#givenUp ??= error;
      end();
    });
  }

  /** @param end ends the ssh: what it needs to know will not come */
  static async open(parts: TunnelParts, end: () => void): Promise<Login> {
    const { ssh, to, folder, node, answers } = parts;
    const [config, variant] = await Promise.all([readEffectiveConfig(ssh, to), detectSshVariant(ssh.program)]);
    const login = new Login(parts, config, end);
    login.#askpassListener = await openAskDoor(
      folder.path,
      node,
      variant,
      async ({ prompt: text, hint, pid }, over) => {
        const prompt = readPrompt(text, hint);
        const asker = { pid, hop: login.report.hop, isDestination: login.#isFromDestination(prompt) };
        if (prompt.kind === 'password' && asker.isDestination)
          await answers.findPassphrases((secret) => isKeyPassphrase(parts, variant, config?.keyFiles ?? [], secret));
        return login.answers.answer(prompt, asker, over);
      },
    );
    return login;
  }

  /** Arguments that override the user's configuration. They go before all others. */
  get overrides(): readonly string[] {
    return this.#config?.forksAfterAuthentication === true ? FOREGROUND_ARGS : [];
  }

  /** Whether the destination, and not only a jump host, has accepted the login. */
  get isAuthenticated(): boolean {
    const { method, usesProxy, hop } = this.report;
    return method !== null && (!usesProxy || this.#config === null || hop === this.#config.hop);
  }

  /**
   * Both checks are needed. A prompt does not name the port, and a jump host's banner can imitate ssh's debug output,
   * but not the name that ssh puts into the prompt.
   */
  #isFromDestination({ about }: Prompt): boolean {
    const { usesProxy, hop } = this.report;
    if (!usesProxy) return hop !== null;
    return hop === this.#config?.hop && about === this.#config.promptName;
  }

  get env(): NodeJS.ProcessEnv {
    return { ...process.env, ...PLAIN_WORDS, ...this.#askpassListener?.env };
  }

  /** `user@host:port (publickey)` */
  get detail(): string {
    const { hop, method } = this.report;
    const who = hop ?? this.#through;
    return method === null ? who : `${who} (${method})`;
  }

  /**
   * It did not come about. What a person answered to a host that had closed meanwhile was not judged: it is the answer at
   * the next try.
   *
   * @returns whether the person has said no, or was refused: trying again by itself would only ask again
   */
  failed({ failure }: DialError): boolean {
    if (this.#givenUp !== null) return true;
    if (REFUSALS.includes(failure.code)) return this.answers.askedPerson;
    this.answers.unjudged();
    return false;
  }

  /** Why it did not come about. @param error the system's, when ssh could not be started */
  failure(error: Error | null): DialError {
    if (error !== null) return startFailure(this.#through, error);
    return this.#givenUp ?? this.report.error(this.#through);
  }

  /** Nothing more will be asked. */
  close(): void {
    this.#askpassListener?.close();
  }
}

export function startFailure(through: string, error: Error): DialError {
  if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
    return tunnelError(through, 'SshFailed', `ssh could not be started (${error.message})`);
  return tunnelError(through, 'NoSsh', `there is no ssh on this machine: ${howToGetSsh(process.platform)}`);
}

/** Starts an ssh that only speaks on its standard error, out of reach of what a terminal sends. */
export function startQuietly(program: string, args: readonly string[], env: NodeJS.ProcessEnv): ChildProcess {
  return spawn(program, args, { env, stdio: ['ignore', 'ignore', 'pipe'], detached: true });
}
