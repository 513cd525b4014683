/** The entry points of the undo engine. The command line loads this file on first use. */

export { createUndoDryRun } from './undo-dry-run.ts';
export { createUndoJob } from './undo-job.ts';
export { previewUndo } from './undo-preview.ts';
