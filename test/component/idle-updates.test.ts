/** Replacing a connection's state renders the whole workbench again, so requests alone must not do that. */

import { expect, test, vi } from 'vitest';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { openWindow } from './support/window.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';

test.for([
  [{ traffic: [], lastZxid: 99n }, true],
  [{ readOnly: true }, false],
] as const)('the change %o is applied in place: %s', async ([change, isInPlace]) => {
  const { connectionId } = await openWindow();
  const connections = useConnectionsStore();
  const before = connections.byId.get(connectionId)!;
  vi.spyOn(getBackend(), 'call').mockResolvedValueOnce({ ...before, ...change } as never);
  await connections.allowWrites(connectionId, false);
  expect(connections.byId.get(connectionId)).toMatchObject(change);
  expect(connections.byId.get(connectionId) === before).toBe(isInPlace);
});
