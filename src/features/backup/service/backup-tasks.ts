/** Holds the state of the app's backups and verifications. An archive has at most one of each. */

import { toFailure } from '#app/shared/service/failure.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import type { TaskGroup } from '#app/shared/service/shell/tasks.ts';
import { UsageError } from '#core/model/errors.ts';
import type { BackupTask } from '../contract.ts';
import { backupSetupErrors as errors } from '../contract/setup-errors.ts';
import type { BackupWorkerOptions } from './ports.ts';

type TaskRef = Pick<BackupTask, 'archive' | 'kind'>;

const BACKUP_TASKS: TaskGroup = {};

const toId = ({ archive, kind }: TaskRef): string => `${kind === 'verify' ? kind : 'backup'} ${archive}`;

export class BackupTasks {
  /** The state of a task that has ended stays only if it has a failure or a warning. */
  readonly #states = new Map<string, BackupTask>();
  readonly #app: Pick<SharedBackendServices, 'tasks' | 'emit'>;

  constructor(app: Pick<SharedBackendServices, 'tasks' | 'emit'>) {
    this.#app = app;
  }

  list(): BackupTask[] {
    return [...this.#states.values()];
  }

  /** @throws UsageError JobRunning if such a task is already running. */
  start(ref: TaskRef, work: (options: BackupWorkerOptions) => Promise<unknown>): void {
    const { archive } = ref;
    const id = toId(ref);
    if (this.#states.get(id)?.isRunning === true)
      throw new UsageError('JobRunning', errors.alreadyRunning({ archive }));
    const title = ref.kind === 'verify' ? errors.verifyTitle({ archive }) : errors.backupTitle({ archive });
    const task = this.#app.tasks.start({ title, group: BACKUP_TASKS, id, isContinuous: ref.kind === 'follow' });
    let state: BackupTask = { ...ref, isRunning: true, progress: null, copiedBytes: 0, warning: null, failure: null };
    const update = (fields: Partial<BackupTask>): void => {
      state = { ...state, ...fields };
      task.setProgress(state.progress);
      if (!state.isRunning) task.end();
      const isShown = state.isRunning || (!task.signal.aborted && (state.failure ?? state.warning) !== null);
      this.#setState(id, isShown ? state : null);
    };
    update({});
    work({ signal: task.signal, onUpdate: update }).then(
      () => update({ isRunning: false }),
      (error: unknown) => update({ isRunning: false, failure: toFailure(error) }),
    );
  }

  /** Stops a task and waits for its process, or forgets a task that has ended. */
  async stop(ref: TaskRef): Promise<void> {
    const task = this.#app.tasks.find(BACKUP_TASKS, toId(ref));
    if (task !== undefined) await task.cancel();
    else if (this.#states.has(toId(ref))) this.#setState(toId(ref), null);
  }

  #setState(id: string, state: BackupTask | null): void {
    if (state === null) this.#states.delete(id);
    else this.#states.set(id, state);
    this.#app.emit('backup.tasksChanged', this.list());
  }
}
