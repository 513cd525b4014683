/**
 * Holds the lab session of each local ensemble: its state, its events, the recorded script and the walkthrough
 * progress.
 */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { StageState } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { switchScript, writeScript } from '../core/by-hand.ts';
import { EVENTS_FILE_BYTES_MAX, readRecording, type ReadRecording } from '../core/timeline/events-file.ts';
import { keptEvents } from '../core/timeline/kept-events.ts';
import { Recorder } from '../core/recorder.ts';
import { SCRIPT_BYTES_MAX, scriptText } from '../core/script/parse.ts';
import { mendingScript } from '../core/standing.ts';
import type { WalkthroughStep } from '../core/walkthroughs/walkthrough.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { LabEvent } from '../../../core/model/server-events.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';

export interface StageShown {
  /** The state of the lab session, or null if no session is open. */
  state: StageState | null;
  events: readonly LabEvent[];
  /**
   * The sequence number of the last event before a walkthrough started or ended. The live timeline starts after this
   * event.
   */
  sceneAfter: number;
  /** A saved recording that is shown instead of the live session. */
  saved: (ReadRecording & { readonly name: string }) | null;
  /** The reason why the last selected recording could not be opened. */
  unopened: Failure | null;
  script: string;
  /** The status of the user's script run. The next action resets it to null. */
  played: 'running' | 'done' | 'cancelled' | 'failed' | null;
  busy: number;
  failure: Failure | null;
  /** The walkthrough step that ran last, and the sequence number of the last event before it. */
  tried: { readonly after: number; readonly step: WalkthroughStep } | null;
  /** The active walkthrough. `guesses` has one entry for each completed step. */
  walk: {
    readonly index: number;
    readonly guesses: readonly number[];
    readonly phase: 'preparing' | 'ready' | 'broken';
  } | null;
}

const AT_FIRST: StageShown = {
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

async function read(labId: string, shown: StageShown): Promise<void> {
  const last = (): number => shown.events.at(-1)?.seq ?? 0;
  // Errors are ignored here, because the window already reports a lost link to the backend.
  const answer = await backend()
    .call('lab.read', { labId, after: last() })
    .catch(() => undefined);
  if (answer === undefined) return;
  const fresh = answer?.events.filter(({ seq }) => seq > last()) ?? [];
  if (shown.state !== null && shown.state.openedAt !== answer?.state.openedAt)
    Object.assign(shown, { events: [], sceneAfter: 0, walk: null, tried: null });
  else if (fresh.length > 0) shown.events = keptEvents([...shown.events, ...fresh]);
  shown.state = answer?.state ?? null;
}

/**
 * Loads a file into the state. It reads at most one byte more than the limit, which is enough to detect an oversized
 * file.
 *
 * @param failureField The state field in which a failure is stored.
 */
async function takeFile(
  shown: StageShown,
  file: File | null,
  bytesMax: number,
  where: 'failure' | 'unopened',
  take: (bytes: Uint8Array, name: string) => Partial<StageShown>,
): Promise<void> {
  if (file === null) return;
  try {
    Object.assign(shown, take(new Uint8Array(await file.slice(0, bytesMax + 1).arrayBuffer()), file.name), {
      [where]: null,
    });
  } catch (thrown) {
    const failure = { ...failureOf(thrown), path: file.name };
    if (thrown instanceof DOMException) shown[where] = { ...failure, kind: 'usage', code: 'FileFailed', hint: null };
    // The file was read successfully, so the error is about its content.
    else
      shown[where] =
        thrown instanceof UsageError && thrown.code === 'FileFailed'
          ? { ...failure, code: 'BadLabEvents', hint: null }
          : failure;
  }
}

/** Runs the user's script and stores the outcome. */
async function play(shown: StageShown, run: (script: string) => Promise<boolean>): Promise<void> {
  const running = run(shown.script);
  Object.assign(shown, { played: 'running', tried: null });
  shown.played = (await running)
    ? 'done'
    : shown.failure === null
      ? 'cancelled'
      : shown.failure.code === 'BadLabScript'
        ? null
        : 'failed';
}

/** Runs the user's manual actions one at a time and records them in the script. */
function createManualActions(shown: StageShown, run: (script: string) => Promise<boolean>) {
  const recorder = new Recorder();
  let switchedMs: number | null = null;
  let brokenByHand = false;
  let lastSwitch = Promise.resolve();

  /**
   * Queues an action. Its script lines are computed from the state after the previous action, then run, and recorded
   * together with the time since that action.
   */
  function enqueue(linesFor: (state: StageState) => string, signal: AbortSignal): Promise<void> {
    lastSwitch = lastSwitch.then(async () => {
      if (shown.state === null || signal.aborted) return;
      const seconds = Math.min(30, Math.round((Date.now() - (switchedMs ?? Date.now())) / 1_000));
      const before = shown.state;
      const lines = linesFor(shown.state);
      shown.tried = null;
      if (!(await run(lines))) return;
      switchedMs = Date.now();
      brokenByHand = true;
      shown.script = recorder.add(shown.script, lines, [before, shown.state ?? before], seconds);
    });
    return lastSwitch;
  }

  /** Records the lines that undo the manual faults. Call it before the lab session is reset. */
  function recordRepair(): void {
    // Without the repair lines, a replay of the script would try to kill a server that is already dead.
    const mending = shown.state === null || !brokenByHand ? '' : mendingScript(shown.state);
    if (shown.state !== null && mending !== '')
      shown.script = recorder.add(shown.script, mending, [shown.state, shown.state]);
    brokenByHand = false;
  }

  return { enqueue, recordRepair, idle: (): Promise<void> => lastSwitch };
}

function createStage(labId: string) {
  const shown = shallowReactive({ ...AT_FIRST });
  let abort = new AbortController();
  /** Awaits a backend call and returns whether it succeeded. A failure is stored for display. */
  async function attempt(call: Promise<null>): Promise<boolean> {
    shown.busy++;
    Object.assign(shown, { failure: null, unopened: null, played: null });
    try {
      await call;
      return true;
    } catch (thrown) {
      if (!isCancelled(thrown)) shown.failure = failureOf(thrown);
      return false;
    } finally {
      await read(labId, shown);
      shown.busy--;
    }
  }
  const run = (script: string): Promise<boolean> =>
    attempt(backend().call('lab.run', { labId, script }, { signal: abort.signal }));
  const manual = createManualActions(shown, run);
  async function reset(walkthrough: boolean): Promise<boolean> {
    await manual.idle();
    manual.recordRepair();
    const ok = await attempt(backend().call('lab.reset', { labId, walkthrough }, { signal: abort.signal }));
    Object.assign(shown, { sceneAfter: shown.events.at(-1)?.seq ?? 0, tried: null });
    return ok;
  }
  function cancel(): void {
    abort.abort();
    abort = new AbortController();
  }
  return {
    shown,
    run,
    reset,
    cancel,
    read: () => read(labId, shown),
    open: () => attempt(backend().call('lab.open', { labId })),
    close(): Promise<boolean> {
      cancel();
      return attempt(backend().call('lab.close', { labId }));
    },
    play: () => play(shown, run),
    openSaved: (file: File | null) =>
      takeFile(shown, file, EVENTS_FILE_BYTES_MAX, 'unopened', (bytes, name) => ({
        saved: { ...readRecording(bytes), name },
      })),
    openScript: (file: File | null) =>
      takeFile(shown, file, SCRIPT_BYTES_MAX, 'failure', (bytes) => ({ script: scriptText(bytes) })),
    byHand: (line: string) => manual.enqueue((state) => switchScript(state, line), abort.signal),
    write: (id: number) => manual.enqueue((state) => writeScript(state, id, shown.events), abort.signal),
    leaveWalkthrough(): Promise<boolean> {
      shown.walk = null;
      cancel();
      return reset(false);
    },
  };
}

export const useStageStore = defineStore('stage', () => {
  const stages = new Map<string, ReturnType<typeof createStage>>();
  function of(labId: string): ReturnType<typeof createStage> {
    const stage = stages.get(labId) ?? createStage(labId);
    stages.set(labId, stage);
    return stage;
  }
  return { of };
});
