/**
 * Holds the client sessions of each connection's ensemble. They are polled while the Sessions view is visible, and the
 * last result is retained.
 */

import { defineStore } from 'pinia';
import type { Params, Result } from '../../../app/contract/contract.ts';
import type { SessionsReport } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { windowShown } from '../../../app/view/base/window-shown.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { useConnectionState } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';

export type { ClientSession, SessionsReport } from '../contract.ts';

export interface SessionsFacts {
  readonly report: SessionsReport | null;
  readonly failure: Failure | null;
  /** The request that the user started and is waiting for, or null. */
  readonly busy: 'list' | 'watches' | null;
  readonly selected: bigint | null;
  /** The ephemeral znodes and the watches of the selected session. */
  readonly belongings: Result<'sessions.belongings'> | null;
  /** Where the selected session was last seen, if it is no longer listed. */
  readonly last: Result<'sessions.remembered'>;
}

type Wish = Omit<Params<'sessions.list'>, 'connectionId'>;

const NOTHING: SessionsFacts = {
  report: null,
  failure: null,
  busy: null,
  selected: null,
  belongings: null,
  last: null,
};
const AGAIN_MS = 10_000;

/** Fetches a session's znodes and watches, or its last known location if the report no longer lists it. */
async function readOne(
  connectionId: string,
  session: bigint,
  report: SessionsReport | null,
): Promise<Pick<SessionsFacts, 'belongings' | 'last'>> {
  const params = { connectionId, session };
  if (report?.sessions.some((each) => each.session === session) === true)
    return { belongings: await backend().call('sessions.belongings', params), last: null };
  return { belongings: null, last: await backend().call('sessions.remembered', params) };
}

/** Refreshes a connection from `start` until `stop`. It skips a refresh while the window is hidden. */
function createPoller(refresh: (connectionId: string) => Promise<void>) {
  const timers = new Map<string, ReturnType<typeof setInterval>>();
  const stop = (connectionId: string): void => clearInterval(timers.get(connectionId));

  function start(connectionId: string): void {
    stop(connectionId);
    timers.set(
      connectionId,
      setInterval(() => windowShown.value && void refresh(connectionId), AGAIN_MS),
    );
    void refresh(connectionId);
  }

  return { start, stop };
}

export const useSessionsStore = defineStore('sessions', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const asking = new Set<string>();

  const { start: look, stop: leave } = createPoller(refresh);
  const state = useConnectionState(NOTHING, leave);
  const { of } = state;
  const put = (connectionId: string, part: Partial<SessionsFacts>): void => {
    if (connections.byId.has(connectionId)) state.put(connectionId, part);
  };

  /**
   * Reloads the sessions. A poll is skipped while another request is in flight. A manual refresh always runs, and shows
   * a busy indicator.
   */
  async function refresh(connectionId: string, wish: Wish = {}): Promise<void> {
    const byHand = Object.keys(wish).length > 0;
    if (asking.has(connectionId) && !byHand) return;
    asking.add(connectionId);
    if (byHand) put(connectionId, { busy: 'list' });
    try {
      put(connectionId, { report: await backend().call('sessions.list', { connectionId, ...wish }), failure: null });
      await readBelongings(connectionId);
    } catch (thrown) {
      if (!isCancelled(thrown)) put(connectionId, { failure: failureOf(thrown) });
    } finally {
      asking.delete(connectionId);
      if (byHand) put(connectionId, { busy: null });
    }
  }

  async function readBelongings(connectionId: string): Promise<void> {
    const { selected, report } = of(connectionId);
    if (selected === null) return;
    const part = await readOne(connectionId, selected, report);
    if (of(connectionId).selected === selected) put(connectionId, part);
  }

  async function select(connectionId: string, session: bigint | null): Promise<void> {
    put(connectionId, { selected: session, belongings: null, last: null });
    await readBelongings(connectionId).catch((thrown: unknown) => put(connectionId, { failure: failureOf(thrown) }));
  }

  /** Opens the Sessions view with one session selected, for example the owner of an ephemeral znode. */
  const show = (connectionId: string, session: bigint): void => {
    void select(connectionId, session);
    workbench.openView(connectionId, 'sessions');
  };

  /** Lists all watches. This can put noticeable load on the servers. */
  async function listWatches(connectionId: string): Promise<void> {
    put(connectionId, { busy: 'watches' });
    await backend()
      .call('sessions.watches', { connectionId })
      .catch((thrown: unknown) => put(connectionId, { failure: failureOf(thrown) }));
    await refresh(connectionId, {});
    put(connectionId, { busy: null });
  }

  return { of, look, leave, refresh, select, show, listWatches };
});
