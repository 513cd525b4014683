/**
 * One of the demo clients in the playground. It runs the actions that the user selects, and reports every change of its
 * own state. It keeps a session open only while it holds or waits for a recipe, such as a lock. If it loses a lock, it
 * does not try to acquire the lock again.
 */

import type { Clock } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ClientState, ZooKeeper } from '#core/client/api.ts';
import type { PlaygroundClientInfo } from '../contract.ts';
import type { Id } from '#core/model/acl.ts';
import { CancelledError, SessionExpiredError, UsageError } from '#core/model/errors.ts';
import { waitForNodeChange } from '#core/recipes/client/wait-for-change.ts';
import { retryOnConnectionLoss, type RecipeDeps } from '#core/recipes/client/retry.ts';
import { createCancelSource, cancellableSleep, type CancelSource } from '#core/tasks/cancel.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import { readInheritedAcl } from '#app/shared/service/znodes/ancestors.ts';
import { ACQUIRE_FUNCTIONS_BY_RECIPE, type AcquirableRecipe, type AcquiredRecipeResource } from './acquire-recipe.ts';

const RETRY_DELAY_MS = 1_000;

export interface PlaygroundSession {
  readonly client: ZooKeeper;
  /** The ACL identities that the session is known to be authenticated as. */
  readonly identities: readonly Id[];
  /** Closes the session and its route to the servers. It is safe to call twice. */
  close(): Promise<void>;
}

export interface PlaygroundParticipantDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly openSession: () => Promise<PlaygroundSession>;
  /**
   * Returns the app's main session, which is separate from this participant's session. After a simulated crash, the
   * main session watches for the participant's ephemeral znode to disappear.
   */
  readonly observer: () => ZooKeeper;
  readonly onChange: () => void;
}

/** One attempt to acquire a recipe. It lasts from the request until the recipe is released or lost. */
interface Attempt {
  readonly cancel: CancelSource;
  session: PlaygroundSession | null;
  acquired: AcquiredRecipeResource | null;
}

const CLEARED_FIELDS = { node: null, ahead: null, entry: null } as const;

export class PlaygroundParticipant {
  readonly #deps: PlaygroundParticipantDeps;
  #status: PlaygroundClientInfo;
  #attempt: Attempt | null = null;
  #pendingTasks = 0;
  readonly #closing = createCancelSource();
  /** After a simulated crash, this participant waits for its old session to expire. This cancels that wait. */
  #expiryWatch: CancelSource | null = null;

  constructor(
    parts: PlaygroundParticipantDeps,
    { recipe, who, path }: Pick<PlaygroundClientInfo, 'recipe' | 'who' | 'path'>,
  ) {
    this.#deps = parts;
    this.#status = {
      recipe,
      who,
      path,
      ...CLEARED_FIELDS,
      state: 'idle',
      sinceMs: parts.clock.wallMs(),
      session: null,
      sessionTimeoutMs: 0,
      fence: null,
      number: null,
      failure: null,
    };
  }

  get status(): PlaygroundClientInfo {
    return this.#status;
  }

  /** The number of sessions that this participant has open or is opening. */
  get sessionCount(): number {
    return this.#pendingTasks + (this.#attempt === null ? 0 : 1);
  }

  /**
   * Starts to acquire a lock or a similar recipe. Does nothing if this participant already holds the recipe or is
   * waiting for it.
   */
  begin(recipe: AcquirableRecipe, path: string, name: string): void {
    if (this.#attempt !== null) return;
    this.#expiryWatch?.cancel();
    const attempt: Attempt = { cancel: createCancelSource(), session: null, acquired: null };
    this.#attempt = attempt;
    this.#update({ ...CLEARED_FIELDS, state: 'connecting', path, session: null, fence: null, failure: null });
    this.#acquire(attempt, recipe, path, name).catch((error: unknown) => this.#onFailure(attempt, error));
  }

  /**
   * Releases the lock or other recipe that this participant holds. If the participant is still waiting for it, the wait
   * is cancelled.
   *
   * @throws The error from the release, if it fails. The session is closed in any case.
   */
  async end(): Promise<void> {
    this.#expiryWatch?.cancel();
    const attempt = this.#attempt;
    if (attempt === null) return;
    this.#attempt = null;
    try {
      // Release the recipe only while connected, because the call would block otherwise. Closing the session below
      // releases the recipe too.
      if (attempt.session?.client.state === 'connected') await attempt.acquired?.release();
    } catch (error) {
      if (!(error instanceof SessionExpiredError)) throw error;
    } finally {
      attempt.cancel.cancel();
      this.#update({ ...CLEARED_FIELDS, state: 'idle', session: null });
      await attempt.session?.close();
    }
  }

  /** Permanently stops all activity of this participant. */
  async close(): Promise<void> {
    this.#closing.cancel();
    await this.end();
  }

  /** Drops the connection without closing the session, as a killed process would. */
  crash(): void {
    const attempt = this.#attempt;
    if (attempt === null) return;
    this.#attempt = null;
    attempt.session?.client.abandon();
    attempt.cancel.cancel();
    void attempt.session?.close();
    const leftoverNode = attempt.acquired?.ephemeralPath ?? this.#status.node;
    if (leftoverNode === null) {
      this.#update({ ...CLEARED_FIELDS, state: 'idle', session: null });
      return;
    }
    this.#expiryWatch = createCancelSource();
    this.#update({ state: 'crashed', ahead: null, sinceMs: this.#deps.clock.wallMs() });
    this.#waitForExpiry(leftoverNode, this.#expiryWatch.signal).catch(() => undefined);
  }

  /**
   * Runs a short task in this participant's session. If there is no session, a temporary one is opened. An error is
   * stored in the participant's status instead of being thrown.
   */
  async runTask(
    path: string,
    run: (parts: RecipeDeps, signal: CancelSignal) => Promise<Partial<PlaygroundClientInfo>>,
  ): Promise<void> {
    const { openSession } = this.#deps;
    const { signal } = this.#closing;
    const existing = this.#attempt?.session ?? null;
    this.#pendingTasks++;
    let temporary: PlaygroundSession | null = null;
    try {
      temporary = existing === null ? await openSession() : null;
      const parts = await this.#prepareRecipe((existing ?? temporary) as PlaygroundSession, path, signal);
      this.#update({ ...(await run(parts, signal)), failure: null, ...(this.#attempt === null ? { path } : {}) });
    } catch (error) {
      if (!(error instanceof CancelledError)) this.#update({ failure: toFailure(error, path) });
    } finally {
      this.#pendingTasks--;
      await temporary?.close();
    }
  }

  /**
   * Returns the dependencies of a recipe, including the ACL for the znodes that it creates. By default, recipes use the
   * open ACL. Here the new znodes get their parent's ACL instead, like all znodes that the app creates.
   */
  async #prepareRecipe(
    { client, identities }: PlaygroundSession,
    path: string,
    signal: CancelSignal,
  ): Promise<RecipeDeps> {
    const parts = { client, random: this.#deps.random };
    return {
      ...parts,
      acl: await retryOnConnectionLoss(parts, signal, () => readInheritedAcl(client, path, identities, signal)),
    };
  }

  async #acquire(attempt: Attempt, recipe: AcquirableRecipe, path: string, name: string): Promise<void> {
    const { clock, openSession } = this.#deps;
    const { signal } = attempt.cancel;

    const session = await openSession();
    attempt.session = session;
    if (signal.aborted) {
      await session.close();
      return;
    }

    const { client } = session;
    client.stateChanges.on(({ state }) => this.#onStateChange(attempt, state));
    await client.ready({ signal });
    this.#update({ session: client.sessionId, sessionTimeoutMs: client.sessionTimeoutMs });

    const deps = await this.#prepareRecipe(session, path, signal);
    const acquired = await ACQUIRE_FUNCTIONS_BY_RECIPE[recipe]({
      deps,
      path,
      name,
      signal,
      who: this.#status.who,
      nowMs: clock.wallMs(),
      onWaiting: (node, ahead) => {
        if (this.#attempt !== attempt || attempt.acquired !== null) return;
        this.#update({
          node,
          ahead,
          ...(this.#status.state === 'waits' ? {} : { state: 'waits', sinceMs: clock.wallMs() }),
        });
      },
      onDeleted: () => this.#onLost(attempt, client.state === 'connected' ? 'deleted' : 'over'),
    });

    if (this.#attempt !== attempt) return;
    attempt.acquired = acquired;
    const { node, fence, entry } = acquired;
    this.#update({ state: 'has', sinceMs: clock.wallMs(), node, fence, entry, ahead: null });
  }

  #onFailure(attempt: Attempt, error: unknown): void {
    if (error instanceof CancelledError || this.#attempt !== attempt) return;
    if (error instanceof SessionExpiredError) this.#onLost(attempt, 'over');
    else if (error instanceof UsageError && error.code === 'PlaceLost') this.#onLost(attempt, 'deleted');
    else {
      this.#onLost(attempt, 'idle');
      this.#update({ failure: toFailure(error, this.#status.path) });
    }
  }

  #onStateChange(attempt: Attempt, state: ClientState): void {
    if (this.#attempt !== attempt) return;
    if (state === 'expired') this.#onLost(attempt, 'over');
    else if (state === 'connected' && this.#status.state === 'unsure') this.#update({ state: 'has' });
    else if (state === 'connecting' && this.#status.state === 'has') this.#update({ state: 'unsure' });
  }

  #onLost(attempt: Attempt, state: 'over' | 'deleted' | 'idle'): void {
    if (this.#attempt !== attempt) return;
    this.#attempt = null;
    attempt.cancel.cancel();
    void attempt.session?.close();
    this.#update({ ...CLEARED_FIELDS, state, session: null });
  }

  /**
   * Waits until the session that was left open by a simulated crash has expired.
   *
   * @param node An ephemeral znode of that session. Its deletion shows that the session has expired.
   */
  async #waitForExpiry(node: string, signal: CancelSignal): Promise<void> {
    const { clock, random, observer } = this.#deps;
    for (let isThere = true; isThere;) {
      const client = observer();
      try {
        await waitForNodeChange({ client, random }, [node], signal, async (options) => {
          isThere = (await client.exists(node, options)).stat !== null;
          return isThere;
        });
      } catch (error) {
        if (signal.aborted) throw error;
        // The app's main session may have ended and been replaced. Wait, and then retry with the current session.
        await cancellableSleep(clock, RETRY_DELAY_MS, signal);
      }
    }
    this.#update({ ...CLEARED_FIELDS, state: 'over', session: null });
  }

  #update(change: Partial<PlaygroundClientInfo>): void {
    this.#status = { ...this.#status, ...change };
    this.#deps.onChange();
  }
}
