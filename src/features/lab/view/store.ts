/**
 * Holds the lab session of each local ensemble: its state, its events, the recorded script and the walkthrough
 * progress.
 */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { LabSessionState } from '../contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { buildLabButtonScript, buildLabWriteButtonScript } from '../core/control-scripts.ts';
import {
  MAX_LAB_RECORDING_BYTES,
  parseLabRecording,
  type ParsedLabEventRecording,
} from '../core/timeline/events-file.ts';
import { trimLabEvents } from '../core/timeline/event-retention.ts';
import { LabScriptRecorder } from '../core/recorder.ts';
import { MAX_LAB_SCRIPT_BYTES, decodeLabScriptFile } from '../core/script/parse.ts';
import { buildLabRepairScript } from '../core/cluster-state.ts';
import type { WalkthroughStep } from '../core/walkthroughs/walkthrough.ts';
import { UsageError } from '#core/model/errors.ts';
import type { LabEvent } from '#core/model/server-events.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';

export interface LabViewState {
  /** The state of the lab session, or null if no session is open. */
  state: LabSessionState | null;
  events: readonly LabEvent[];
  /**
   * The live timeline shows only the events after this sequence number. It is updated when a walkthrough starts or
   * ends.
   */
  sceneAfter: number;
  /** A saved recording that is shown instead of the live session. */
  saved: (ParsedLabEventRecording & { readonly name: string }) | null;
  /** The reason why the last selected recording could not be opened. */
  unopened: Failure | null;
  script: string;
  /** The status of the user's script run. The next action resets it to null. */
  played: 'running' | 'done' | 'cancelled' | 'failed' | null;
  busy: number;
  failure: Failure | null;
  /** The walkthrough step that ran last. `after` is the sequence number of the last event before that step started. */
  tried: { readonly after: number; readonly step: WalkthroughStep } | null;
  /** The active walkthrough (a guided lesson). `guesses` holds the user's prediction for each completed step. */
  walk: {
    readonly index: number;
    readonly guesses: readonly number[];
    readonly phase: 'preparing' | 'ready' | 'broken';
  } | null;
}

const INITIAL_STATE: LabViewState = {
  state: null,
  events: [],
  sceneAfter: 0,
  saved: null,
  unopened: null,
  script: '',
  played: null,
  busy: 0,
  failure: null,
  tried: null,
  walk: null,
};

async function read(ensembleId: string, viewState: LabViewState): Promise<void> {
  const getLastSeq = (): number => viewState.events.at(-1)?.seq ?? 0;
  // Errors are ignored here, because the window already reports a lost link to the backend.
  const reply = await getBackend()
    .call('lab.read', { ensembleId, after: getLastSeq() })
    .catch(() => undefined);
  if (reply === undefined) return;
  const newEvents = reply?.events.filter(({ seq }) => seq > getLastSeq()) ?? [];
  if (viewState.state !== null && viewState.state.openedAt !== reply?.state.openedAt)
    Object.assign(viewState, { events: [], sceneAfter: 0, walk: null, tried: null });
  else if (newEvents.length > 0) viewState.events = trimLabEvents([...viewState.events, ...newEvents]);
  viewState.state = reply?.state ?? null;
}

/**
 * Reads and parses a file that the user selected, and stores the result in `viewState`. At most `bytesMax + 1` bytes
 * are read, which is enough for `parse` to detect an oversized file.
 *
 * @param failureField The field of `viewState` in which a failure is stored.
 */
async function loadFile(
  viewState: LabViewState,
  file: File | null,
  bytesMax: number,
  failureField: 'failure' | 'unopened',
  parse: (bytes: Uint8Array, name: string) => Partial<LabViewState>,
): Promise<void> {
  if (file === null) return;
  try {
    Object.assign(viewState, parse(new Uint8Array(await file.slice(0, bytesMax + 1).arrayBuffer()), file.name), {
      [failureField]: null,
    });
  } catch (thrown) {
    const failure = { ...toUiFailure(thrown), path: file.name };
    if (thrown instanceof DOMException)
      viewState[failureField] = { ...failure, kind: 'usage', code: 'FileFailed', hint: null };
    // A DOMException means that the file could not be read. Any other error is about the file's content.
    else
      viewState[failureField] =
        thrown instanceof UsageError && thrown.code === 'FileFailed'
          ? { ...failure, code: 'BadLabEvents', hint: null }
          : failure;
  }
}

/** Runs the user's script and stores the outcome. */
async function runUserScript(viewState: LabViewState, run: (script: string) => Promise<boolean>): Promise<void> {
  const running = run(viewState.script);
  Object.assign(viewState, { played: 'running', tried: null });
  viewState.played = (await running)
    ? 'done'
    : viewState.failure === null
      ? 'cancelled'
      : viewState.failure.code === 'BadLabScript'
        ? null
        : 'failed';
}

/**
 * Runs the actions that the user triggers in the UI, such as killing a server. The actions run one at a time, and each
 * is appended to the recorded script.
 */
function createManualActions(viewState: LabViewState, run: (script: string) => Promise<boolean>) {
  const recorder = new LabScriptRecorder();
  let lastActionMs: number | null = null;
  let hasManualFaults = false;
  let lastAction = Promise.resolve();

  /**
   * Queues a manual action, which waits for the previous action to finish. `getLines` then builds the action's script
   * lines from the current state, and the lines are run. Finally, the lines are added to the recorded script, with the
   * time since the previous action.
   */
  function enqueue(getLines: (state: LabSessionState) => string, signal: AbortSignal): Promise<void> {
    lastAction = lastAction.then(async () => {
      if (viewState.state === null || signal.aborted) return;
      const seconds = Math.min(30, Math.round((Date.now() - (lastActionMs ?? Date.now())) / 1_000));
      const before = viewState.state;
      const lines = getLines(viewState.state);
      viewState.tried = null;
      if (!(await run(lines))) return;
      lastActionMs = Date.now();
      hasManualFaults = true;
      viewState.script = recorder.add(viewState.script, lines, [before, viewState.state ?? before], seconds);
    });
    return lastAction;
  }

  /**
   * Appends lines to the recorded script that undo the faults that the user injected by hand. Call this function before
   * the lab session is reset.
   */
  function recordRepair(): void {
    // The repair lines restore the ensemble. Without them, a replay of the recorded script could try to kill a server
    // that is already dead.
    const repairScript = viewState.state === null || !hasManualFaults ? '' : buildLabRepairScript(viewState.state);
    if (viewState.state !== null && repairScript !== '')
      viewState.script = recorder.add(viewState.script, repairScript, [viewState.state, viewState.state]);
    hasManualFaults = false;
  }

  return { enqueue, recordRepair, idle: (): Promise<void> => lastAction };
}

function createLabSessionController(ensembleId: string) {
  const viewState = shallowReactive({ ...INITIAL_STATE });
  let abort = new AbortController();
  /** Awaits a backend call and returns whether it succeeded. A failure is stored for display. */
  async function runCall(call: Promise<null>): Promise<boolean> {
    viewState.busy++;
    Object.assign(viewState, { failure: null, unopened: null, played: null });
    try {
      await call;
      return true;
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) viewState.failure = toUiFailure(thrown);
      return false;
    } finally {
      await read(ensembleId, viewState);
      viewState.busy--;
    }
  }
  const run = (script: string): Promise<boolean> =>
    runCall(getBackend().call('lab.run', { ensembleId, script }, { signal: abort.signal }));
  const manual = createManualActions(viewState, run);
  async function reset(walkthrough: boolean): Promise<boolean> {
    await manual.idle();
    manual.recordRepair();
    const ok = await runCall(getBackend().call('lab.reset', { ensembleId, walkthrough }, { signal: abort.signal }));
    Object.assign(viewState, { sceneAfter: viewState.events.at(-1)?.seq ?? 0, tried: null });
    return ok;
  }
  function cancel(): void {
    abort.abort();
    abort = new AbortController();
  }
  return {
    viewState,
    run,
    reset,
    cancel,
    read: () => read(ensembleId, viewState),
    open: () => runCall(getBackend().call('lab.open', { ensembleId })),
    close(): Promise<boolean> {
      cancel();
      return runCall(getBackend().call('lab.close', { ensembleId }));
    },
    play: () => runUserScript(viewState, run),
    openRecording: (file: File | null) =>
      loadFile(viewState, file, MAX_LAB_RECORDING_BYTES, 'unopened', (bytes, name) => ({
        saved: { ...parseLabRecording(bytes), name },
      })),
    openScript: (file: File | null) =>
      loadFile(viewState, file, MAX_LAB_SCRIPT_BYTES, 'failure', (bytes) => ({ script: decodeLabScriptFile(bytes) })),
    runManualAction: (line: string) => manual.enqueue((state) => buildLabButtonScript(state, line), abort.signal),
    write: (id: number) =>
      manual.enqueue((state) => buildLabWriteButtonScript(state, id, viewState.events), abort.signal),
    leaveWalkthrough(): Promise<boolean> {
      viewState.walk = null;
      cancel();
      return reset(false);
    },
  };
}

export const useLabStore = defineStore('lab', () => {
  const controllers = new Map<string, ReturnType<typeof createLabSessionController>>();
  function of(ensembleId: string): ReturnType<typeof createLabSessionController> {
    const controller = controllers.get(ensembleId) ?? createLabSessionController(ensembleId);
    controllers.set(ensembleId, controller);
    return controller;
  }
  return { of };
});
