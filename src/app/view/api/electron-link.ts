/**
 * The link to the host in Electron, built on the bridge that the preload script exposes. The link stays open until the
 * host closes it.
 */

import type { ViewBridge } from '../../contract/wire-api.ts';
import { LinkSendError, Listeners, type Link, type LinkState } from './link.ts';

/** Creates a link over the preload bridge. The link is open immediately. */
export function electronLink(bridge: ViewBridge): Link {
  const states = new Listeners<LinkState>();
  const frames = new Listeners<unknown>();
  let state: LinkState = { kind: 'open', reason: null, opened: 1, retryAtMs: null };
  const move = (change: Partial<LinkState>): void => {
    state = { ...state, reason: null, ...change };
    states.tell(state);
  };

  const stops = [
    bridge.onFrame((frame) => frames.tell(frame)),
    bridge.onClose((reason) => {
      if (state.kind === 'open') move({ kind: 'lost', reason });
    }),
  ];
  bridge.open();
  return {
    get state() {
      return state;
    },
    onState: (listener) => states.add(listener),
    send(frame) {
      if (state.kind !== 'open') throw new LinkSendError('NotOpen', 'the link is not open');
      bridge.send(frame);
    },
    onFrame: (listener) => frames.add(listener),
    reconnect() {
      if (state.kind !== 'lost') return;
      bridge.open();
      move({ kind: 'open', opened: state.opened + 1 });
    },
    close() {
      if (state.kind === 'closed') return;
      for (const stop of stops) stop();
      move({ kind: 'closed' });
    },
  };
}
