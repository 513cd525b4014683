/** The points in the app's life cycle at which features can run their own code. */

import type { IgnoredField } from '#core/model/ignored-fields.ts';
import type { ZnodeUsageInspectorFactory } from '#core/transfer/cleanup/deletion-spec.ts';
import type { RedactionRules } from '#core/transfer/redaction/rules.ts';
import type { SubtreePair } from '../../compare/contract/expected-differences.ts';
import type { ConnectionProfile } from '../../connections/contract/connections.ts';

/** When a shutdown task runs, relative to the closing of the connections. The tasks of one phase run concurrently. */
export type ShutdownPhase = 'beforeConnections' | 'withConnections' | 'afterConnections';

type BeforeConnectHook = (profile: ConnectionProfile) => Promise<ConnectionProfile>;
type FirstRunHook = () => Promise<string>;

export class AppLifecycleHooks {
  /** Returns the path of a saved connection's backup archive, or null if it has none. The backup feature sets it. */
  findBackupArchive: (profileId: string) => Promise<string | null> = () => Promise.resolve(null);
  /** Whether a path is a backup archive without logs, which the backup feature reads itself. That feature sets it. */
  isArchiveOfStates: (path: string) => Promise<boolean> = () => Promise.resolve(false);
  /** Returns which znodes a redacted export treats as secrets besides the masked ones. The lenses feature sets it. */
  loadRedactionRules: () => Promise<RedactionRules> = () => Promise.resolve({ isSecretZnode: () => false });
  /** Returns the marks that apply between two subtrees, relative to them. The service that stores them sets it. */
  listMarks: (pair: SubtreePair) => Promise<IgnoredField[]> = () => Promise.resolve([]);
  /** Returns a test of whether a custom format decodes a znode. The service that stores the formats sets it. */
  loadCustomFormatTest: () => Promise<(profileId: string, path: string) => boolean> = () =>
    Promise.resolve(() => false);
  readonly #beforeConnect: BeforeConnectHook[] = [];
  readonly #shutdownTasks: { readonly phase: ShutdownPhase; readonly run: () => Promise<void> }[] = [];
  #firstRun: FirstRunHook | null = null;
  #usageInspector: ZnodeUsageInspectorFactory | undefined;

  /**
   * Adds a hook that runs before a session is opened. The hook returns the profile to connect with, which it may have
   * updated.
   */
  onBeforeConnect(hook: BeforeConnectHook): void {
    this.#beforeConnect.push(hook);
  }

  /**
   * Sets the hook that runs if the app starts with no saved connection. The hook returns the ID of the profile to open.
   */
  setFirstRun(hook: FirstRunHook): void {
    this.#firstRun = hook;
  }

  /** Sets the hook that tells a filtered deletion which znodes are in use. */
  setUsageInspector(hook: ZnodeUsageInspectorFactory): void {
    this.#usageInspector = hook;
  }

  /** Adds a task that runs at shutdown. The task must be idempotent, because the app may be closed twice. */
  onShutdown(phase: ShutdownPhase, run: () => Promise<void>): void {
    this.#shutdownTasks.push({ phase, run });
  }

  get createUsageInspector(): ZnodeUsageInspectorFactory | undefined {
    return this.#usageInspector;
  }

  get createFirstRunEnsemble(): FirstRunHook | null {
    return this.#firstRun;
  }

  async runBeforeConnect(saved: ConnectionProfile): Promise<ConnectionProfile> {
    let profile = saved;
    for (const hook of this.#beforeConnect) profile = await hook(profile);
    return profile;
  }

  async runShutdown(phase: ShutdownPhase): Promise<void> {
    await Promise.all(this.#shutdownTasks.filter((task) => task.phase === phase).map(({ run }) => run()));
  }
}
