/** Starts the recording of a local server's sessions, or continues the one that its last process has saved. */

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { createHighResolutionWallClock } from '../../platform/runtime/high-resolution-clock.ts';
import { nodeJsClock } from '../../platform/runtime/node-clock.ts';
import { createRecordingFile, readSavedRecording } from '../../platform/server/recording-files.ts';
import { restoreRecorder } from '../../server/clients/recording/recording-file.ts';
import { RecordingSaver } from '../../server/clients/recording/recording-saver.ts';
import { SessionRecorder } from '../../server/clients/recording/session-recorder.ts';

export interface OpenRecording {
  readonly recorder: SessionRecorder;
  readonly saver: RecordingSaver;
}

/** Call it while holding the lock of the data directory. */
export async function openRecording(dataDir: string, logger: Logger): Promise<OpenRecording> {
  const clock = { ...nodeJsClock, wallMs: createHighResolutionWallClock() };
  // After its data was deleted, a server may issue the recorded zxids again.
  const hasData = (await readdir(join(dataDir, 'version-2')).catch(() => [])).length > 0;
  const saved = hasData ? await readSavedRecording(dataDir) : null;
  const recorder = (saved && restoreRecorder(clock, saved, false)) ?? new SessionRecorder(clock);
  return { recorder, saver: new RecordingSaver(recorder, { file: createRecordingFile(dataDir), clock, logger }) };
}
