/** One run of ssh that logs in: its questions, its words, its end. */

import { spawn, type ChildProcess } from 'node:child_process';
import { openAskDoor, type AskDoor, type NodeProgram } from './ask-door.ts';
import type { Answers, LoginAnswers } from './answers.ts';
import type { DialError } from '../dial.ts';
import { howToGetSsh, PLAIN_WORDS } from './ssh-command.ts';
import { REFUSALS, SshReport, tunnelError } from './ssh-report.ts';

/** The way of an ssh to its questions. */
export class Login {
  readonly report = new SshReport();
  readonly answers: LoginAnswers;
  readonly #through: string;
  readonly #door: AskDoor;
  /** Why it was ended from here. */
  #givenUp: DialError | null = null;

  private constructor(through: string, door: AskDoor, answers: LoginAnswers) {
    this.#through = through;
    this.#door = door;
    this.answers = answers;
  }

  /** @param end ends the ssh: what it needs to know will not come */
  static async open(
    through: string,
    folder: string,
    node: NodeProgram,
    answers: Answers,
    end: () => void,
  ): Promise<Login> {
    const holder: { login: Login | null } = { login: null };
    const own = answers.forLogin((error) => {
      if (holder.login !== null) holder.login.#givenUp ??= error;
      end();
    });
    const door = await openAskDoor(folder, node, own.answer);
    return (holder.login = new Login(through, door, own));
  }

  get env(): NodeJS.ProcessEnv {
    return { ...process.env, ...PLAIN_WORDS, ...this.#door.env };
  }

  /** `user@host:port (publickey)` */
  get detail(): string {
    const { user, host, method } = this.report;
    const who = host === null ? this.#through : `${user ?? ''}@${host}`;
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
    this.#door.close();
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
