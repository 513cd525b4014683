/** Tests what the pane of a recorded session says when the session has no connection or has ended. */

import { DOMWrapper } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { h } from 'vue';
import type { RecordedSession } from '#core/model/session-timeline.ts';
import SessionInspector from '#features/sessions/view/recording/SessionInspector.vue';
import { waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

async function showSession(end: RecordedSession['end'], downServers: number[]): Promise<void> {
  const { connectionId, show } = await openWindow();
  const session = 0x1000a1f3c5e0003n;
  const recorded = {
    session,
    isZooscope: false,
    createdAtMs: 0,
    connection: null,
    requests: 0,
    failures: 0,
    who: null,
    end,
  };
  const recording = { sessions: [recorded], downServers, chroot: '' };
  await show(() => h(SessionInspector, { connectionId, session, client: null, recording }));
}

const readHeader = () => document.querySelector('header')?.textContent;

test('a session that no server holds is not connected', async () => {
  await showSession(null, []);
  expect(readHeader()).toContain('not connected');
});

test('the connection of a session is unknown while a server does not respond', async () => {
  await showSession(null, [1]);
  expect(readHeader()).toContain('connection unknown');
  expect(readHeader()).not.toContain('not connected');
});

test('the Watches tab of an ended session says that its watches have ended too', async () => {
  await showSession({ reason: 'expired', atMs: 0, zxid: 1n, ephemerals: [], omitted: 0 }, []);
  const tab = [...document.querySelectorAll('[role=tab]')].find(({ textContent }) => textContent.includes('Watches'));
  await new DOMWrapper(tab).trigger('mousedown', { button: 0 });
  await waitForText('The watches ended with the session');
});
