/**
 * The app's single guard process, which stops local servers if the app is killed or crashes. Servers that should
 * outlive the app are never registered with the guard.
 */

import { startDormantProcessGuard, startProcessGuard, type GuardProcessCommandLine } from './guard.ts';

export interface OrphanedServerGuard {
  /** Tracks a server that the app has just started or found running. `outlivesApp` can be changed later. */
  add(pid: number, outlivesApp: boolean): void;
  setOutlivesApp(pid: number, outlivesApp: boolean): void;
  /** Stops tracking a process that has exited. */
  remove(pid: number): void;
  /**
   * Resolves when the guard process of an earlier app instance has exited. Until then it may still be stopping servers.
   */
  waitForPreviousGuard(): Promise<void>;
  /** Stops the servers that should not outlive the app. */
  close(): Promise<void>;
}

/**
 * Creates a guard that stops the local servers if the app crashes or is killed. The guard is a separate process, which
 * is started when it is first needed.
 *
 * @param directory The directory for the guard's lock. Each app data directory has its own.
 * @param onLost Called if the guard process has been killed so often that it is no longer restarted.
 */
export function createOrphanedServerGuard(
  command: GuardProcessCommandLine,
  directory: string,
  onLost: () => void,
): OrphanedServerGuard {
  let guard: ReturnType<typeof startDormantProcessGuard> | null = null;
  let previousGuardExited: Promise<void> | null = null;
  const guarded = new Set<number>();
  const setOutlivesApp = (pid: number, outlivesApp: boolean): void => {
    if (outlivesApp === !guarded.has(pid)) return;
    if (outlivesApp) {
      guarded.delete(pid);
      guard?.remove(pid);
    } else {
      guarded.add(pid);
      (guard ??= startDormantProcessGuard(command, directory, onLost)).add(pid);
    }
  };
  return {
    add: setOutlivesApp,
    setOutlivesApp,
    remove: (pid) => setOutlivesApp(pid, true),
    waitForPreviousGuard: () => (previousGuardExited ??= waitForGuardLock(command, directory)),
    async close() {
      const last = guard;
      guard = null;
      guarded.clear();
      await last?.release();
    },
  };
}

/**
 * Waits for the lock in a temporary guard process. The guard of a killed app needs a moment to start and take the lock.
 * This process runs the same program but starts later, so it does not get there first.
 */
async function waitForGuardLock(command: GuardProcessCommandLine, directory: string): Promise<void> {
  const guard = startProcessGuard(command, directory, () => undefined);
  await guard.alone;
  await guard.release();
}
