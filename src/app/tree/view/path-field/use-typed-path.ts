/** Asks the server whether text without a leading slash is the path of a znode. No list of paths can know that. */

import { useTimeoutFn } from '@vueuse/core';
import { shallowRef } from 'vue';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { resolveTypedPath } from '../stores/existence.ts';
import { normalizeTypedPath } from './path-completion.ts';

const DEBOUNCE_MS = 100;
/** Enter waits for the reply, but no longer than this. */
const MAX_WAIT_MS = 2_000;

export interface TypedPath {
  readonly path: string;
  readonly state: 'pending' | 'exists' | 'missing' | 'unknown';
}

/** Several words without a slash are fragments of names, or the title of a command. */
function toTypedPath(text: string): string | null {
  const path = normalizeTypedPath(text);
  const isWords = /\s/.test(text.trim()) && !text.includes('/');
  return isWords || describeInvalidPath(path) !== null ? null : path;
}

async function readTypedPath(connectionId: string, typed: string): Promise<TypedPath> {
  const path = await resolveTypedPath(connectionId, useConnectionsStore().byId.get(connectionId)?.chroot ?? '', typed);
  const [row] = await getBackend()
    .call('tree.stats', { connectionId, paths: [path] })
    .catch(() => []);

  if (row?.error === 'NoNode') return { path, state: 'missing' };
  return { path, state: row?.stat != null || row?.error === 'NoAuth' ? 'exists' : 'unknown' };
}

export function useTypedPath() {
  const typed = shallowRef<TypedPath | null>(null);
  /** Identifies the latest check, whose reply may still arrive after the wait. */
  let latest: TypedPath | null = null;

  const wait = useTimeoutFn(
    () => {
      if (typed.value?.state === 'pending') typed.value = { ...typed.value, state: 'unknown' };
    },
    MAX_WAIT_MS,
    { immediate: false },
  );
  const debounce = useTimeoutFn(
    async (connectionId: string, pending: TypedPath) => {
      const result = await readTypedPath(connectionId, pending.path);
      if (latest === pending) typed.value = result;
    },
    DEBOUNCE_MS,
    { immediate: false },
  );

  function clear(): void {
    debounce.stop();
    wait.stop();
    typed.value = latest = null;
  }

  function check(connectionId: string, text: string): void {
    clear();
    const path = toTypedPath(text);
    if (path === null) return;

    typed.value = latest = { path, state: 'pending' };
    debounce.start(connectionId, latest);
    wait.start();
  }

  return { typed, check, clear };
}
