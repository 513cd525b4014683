/**
 * One client in the playground. It performs the user's actions and reports every change of its state. It has a session
 * only while it waits for or holds something, and never regains what it has lost.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { Random } from '../../../core/base/random.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ClientState, ZooKeeper } from '../../../core/client/api.ts';
import type { PracticeClient } from '../contract.ts';
import type { Id } from '../../../core/model/acl.ts';
import { CancelledError, SessionExpiredError, UsageError } from '../../../core/model/errors.ts';
import { changed } from '../../../core/recipes/client/changed.ts';
import { reading, type Parts } from '../../../core/recipes/client/steady.ts';
import { createCancel, pause, type CancelSource } from '../../../core/tasks/cancel.ts';
import { toFailure } from '../../../app/service/failure.ts';
import { readInheritedAcl } from '../../../app/service/nodes/ancestors.ts';
import { TAKE, type LastingRecipe, type Taken } from './taking.ts';

const LOOK_AGAIN_MS = 1_000;

export interface Session {
  readonly client: ZooKeeper;
  /** The identities that the session certainly has. */
  readonly identities: readonly Id[];
  /** Closes the session and its route to the servers. It is safe to call twice. */
  close(): Promise<void>;
}

export interface ParticipantParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly openSession: () => Promise<Session>;
  /** Returns a separate session that stays alive when this participant's session is abandoned. */
  readonly observer: () => ZooKeeper;
  readonly told: () => void;
}

/** One attempt to acquire a recipe. It lasts from the request until the recipe is released or lost. */
interface Stay {
  readonly cancel: CancelSource;
  session: Session | null;
  taken: Taken | null;
}

const NOTHING = { node: null, ahead: null, entry: null } as const;

export class Participant {
  readonly #parts: ParticipantParts;
  #shown: PracticeClient;
  #stay: Stay | null = null;
  #errands = 0;
  readonly #closing = createCancel();
  /** Cancels the wait for an abandoned session to expire. */
  #wake: CancelSource | null = null;

  constructor(parts: ParticipantParts, { recipe, who, path }: Pick<PracticeClient, 'recipe' | 'who' | 'path'>) {
    this.#parts = parts;
    this.#shown = {
      recipe,
      who,
      path,
      ...NOTHING,
      state: 'idle',
      sinceMs: parts.clock.wallMs(),
      session: null,
      sessionTimeoutMs: 0,
      fence: null,
      number: null,
      failure: null,
    };
  }

  get shown(): PracticeClient {
    return this.#shown;
  }

  /** The number of sessions that this participant has open or is opening. */
  get sessions(): number {
    return this.#errands + (this.#stay === null ? 0 : 1);
  }

  /** Starts to acquire the recipe. It does nothing if the participant is already waiting or holding. */
  begin(recipe: LastingRecipe, path: string, name: string): void {
    if (this.#stay !== null) return;
    this.#wake?.cancel();
    const stay: Stay = { cancel: createCancel(), session: null, taken: null };
    this.#stay = stay;
    this.#to({ ...NOTHING, state: 'connecting', path, session: null, fence: null, failure: null });
    this.#take(stay, recipe, path, name).catch((error: unknown) => this.#failed(stay, error));
  }

  /**
   * Releases the recipe, or stops waiting for it.
   *
   * @throws The error of a failed release. The session is closed even then.
   */
  async end(): Promise<void> {
    this.#wake?.cancel();
    const stay = this.#stay;
    if (stay === null) return;
    this.#stay = null;
    try {
      // While disconnected, a release would block. Closing the session has the same effect.
      if (stay.session?.client.state === 'connected') await stay.taken?.giveBack();
    } catch (error) {
      if (!(error instanceof SessionExpiredError)) throw error;
    } finally {
      stay.cancel.cancel();
      this.#to({ ...NOTHING, state: 'idle', session: null });
      await stay.session?.close();
    }
  }

  /** Permanently stops all activity of this participant. */
  async close(): Promise<void> {
    this.#closing.cancel();
    await this.end();
  }

  /** Drops the connection without closing the session, as a killed process would. */
  crash(): void {
    const stay = this.#stay;
    if (stay === null) return;
    this.#stay = null;
    stay.session?.client.abandon();
    stay.cancel.cancel();
    void stay.session?.close();
    const left = stay.taken?.passing ?? this.#shown.node;
    if (left === null) {
      this.#to({ ...NOTHING, state: 'idle', session: null });
      return;
    }
    this.#wake = createCancel();
    this.#to({ state: 'crashed', ahead: null, sinceMs: this.#parts.clock.wallMs() });
    this.#watchEnd(left, this.#wake.signal).catch(() => undefined);
  }

  /**
   * Runs a short task in the current session, or in a temporary one. A failure is reported in the status and not
   * thrown.
   */
  async errand(
    path: string,
    run: (parts: Parts, signal: CancelSignal) => Promise<Partial<PracticeClient>>,
  ): Promise<void> {
    const { openSession } = this.#parts;
    const { signal } = this.#closing;
    const present = this.#stay?.session ?? null;
    this.#errands++;
    let own: Session | null = null;
    try {
      own = present === null ? await openSession() : null;
      const parts = await this.#prepareRecipe((present ?? own) as Session, path, signal);
      this.#to({ ...(await run(parts, signal)), failure: null, ...(this.#stay === null ? { path } : {}) });
    } catch (error) {
      if (!(error instanceof CancelledError)) this.#to({ failure: toFailure(error, path) });
    } finally {
      this.#errands--;
      await own?.close();
    }
  }

  /**
   * Recipes create znodes with the open ACL by default. In the app they inherit the parent's ACL, like every other new
   * znode.
   */
  async #prepareRecipe({ client, identities }: Session, path: string, signal: CancelSignal): Promise<Parts> {
    const parts = { client, random: this.#parts.random };
    return { ...parts, acl: await reading(parts, signal, () => readInheritedAcl(client, path, identities, signal)) };
  }

  async #take(stay: Stay, recipe: LastingRecipe, path: string, name: string): Promise<void> {
    const { clock, openSession } = this.#parts;
    const { signal } = stay.cancel;
    const session = await openSession();
    stay.session = session;
    if (signal.aborted) {
      await session.close();
      return;
    }
    const { client } = session;
    client.stateChanges.on(({ state }) => this.#stateChanged(stay, state));
    await client.ready({ signal });
    this.#to({ session: client.sessionId, sessionTimeoutMs: client.sessionTimeoutMs });
    const parts = await this.#prepareRecipe(session, path, signal);
    const taken = await TAKE[recipe]({
      parts,
      path,
      name,
      signal,
      who: this.#shown.who,
      nowMs: clock.wallMs(),
      waits: (node, ahead) => {
        if (this.#stay !== stay || stay.taken !== null) return;
        this.#to({
          node,
          ahead,
          ...(this.#shown.state === 'waits' ? {} : { state: 'waits', sinceMs: clock.wallMs() }),
        });
      },
      deleted: () => this.#lost(stay, client.state === 'connected' ? 'deleted' : 'over'),
    });
    if (this.#stay !== stay) return;
    stay.taken = taken;
    const { node, fence, entry } = taken;
    this.#to({ state: 'has', sinceMs: clock.wallMs(), node, fence, entry, ahead: null });
  }

  #failed(stay: Stay, error: unknown): void {
    if (error instanceof CancelledError || this.#stay !== stay) return;
    if (error instanceof SessionExpiredError) this.#lost(stay, 'over');
    else if (error instanceof UsageError && error.code === 'PlaceLost') this.#lost(stay, 'deleted');
    else {
      this.#lost(stay, 'idle');
      this.#to({ failure: toFailure(error, this.#shown.path) });
    }
  }

  #stateChanged(stay: Stay, state: ClientState): void {
    if (this.#stay !== stay) return;
    if (state === 'expired') this.#lost(stay, 'over');
    else if (state === 'connected' && this.#shown.state === 'unsure') this.#to({ state: 'has' });
    else if (state === 'connecting' && this.#shown.state === 'has') this.#to({ state: 'unsure' });
  }

  #lost(stay: Stay, state: 'over' | 'deleted' | 'idle'): void {
    if (this.#stay !== stay) return;
    this.#stay = null;
    stay.cancel.cancel();
    void stay.session?.close();
    this.#to({ ...NOTHING, state, session: null });
  }

  /**
   * Waits until an abandoned session expires.
   *
   * @param node An ephemeral znode of that session, which disappears when it expires.
   */
  async #watchEnd(node: string, signal: CancelSignal): Promise<void> {
    const { clock, random, observer } = this.#parts;
    for (let isThere = true; isThere;) {
      const client = observer();
      try {
        await changed({ client, random }, [node], signal, async (options) => {
          isThere = (await client.exists(node, options)).stat !== null;
          return isThere;
        });
      } catch (error) {
        if (signal.aborted) throw error;
        // The observing session may have been replaced, so retry after a delay.
        await pause(clock, LOOK_AGAIN_MS, signal);
      }
    }
    this.#to({ ...NOTHING, state: 'over', session: null });
  }

  #to(part: Partial<PracticeClient>): void {
    this.#shown = { ...this.#shown, ...part };
    this.#parts.told();
  }
}
