/** The logs that the user has added and their analysis. All Log analysis tabs show the same ones, and nothing is saved. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { getDroppedFilePaths } from '#app/shared/view/api/dropped-files.ts';
import { uploadFile } from '#app/shared/view/api/host-files.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import type { BundlePlanRequest, BundleSaveRequest, LogRangeRequest, WindowLogSource } from '../contract.ts';
import type { LogAnalysisResult } from '../contract/report.ts';
import type { DroppedItem } from './dropped-logs.ts';
import { listFolder, type LocalLogFile } from './local-logs.ts';
import { useLogTask, type LogTaskContext } from './log-task.ts';

/** A file, a folder or a pasted text. */
export interface AddedLog {
  readonly id: string;
  readonly name: string;
  /** Null if the backend does not have the log yet. */
  source: WindowLogSource | null;
  uploadId?: string;
  /** Lists the files that a browser must upload. */
  readonly listFiles?: () => AsyncIterable<LocalLogFile> | Iterable<LocalLogFile>;
}

/**
 * A smaller upload finishes even if it is cancelled, and is then discarded. The host has often stored such a file
 * already, and without its reply the file could not be deleted.
 */
const MIN_ABORTED_UPLOAD_BYTES = 8 * 2 ** 20;

function discardUpload({ uploadId }: AddedLog): void {
  // If the call fails, the page is disconnected, and the backend has deleted the upload for that reason.
  if (uploadId !== undefined)
    getBackend()
      .call('logAnalysis.discardUpload', { uploadId })
      .catch(() => undefined);
}

async function upload(log: AddedLog, { signal, setProgress }: LogTaskContext): Promise<WindowLogSource> {
  const files: LocalLogFile[] = [];
  for await (const file of log.listFiles?.() ?? []) files.push(file);
  const totalBytes = files.reduce((sum, { file }) => sum + file.size, 1);
  const uploadId = randomId();
  let sentBytes = 0;
  let path: string | null = null;
  try {
    for (const { file, relativePath } of files) {
      signal.throwIfAborted();
      const uploaded = await uploadFile(
        file,
        (share) => setProgress((sentBytes + share * file.size) / totalBytes),
        file.size < MIN_ABORTED_UPLOAD_BYTES ? new AbortController().signal : signal,
      );
      path = await getBackend().call('logAnalysis.stageUpload', { uploadId, file: uploaded, relativePath });
      sentBytes += file.size;
    }
    signal.throwIfAborted();
  } catch (error) {
    discardUpload({ ...log, uploadId });
    throw error;
  }
  discardUpload(log);
  log.uploadId = uploadId;
  return path === null ? { kind: 'text', name: log.name, text: '' } : { kind: 'path', path, name: log.name };
}

/** Creates the calls that read the logs. Each first uploads the logs that the backend does not have. */
function createCalls(getLogs: () => readonly AddedLog[]) {
  async function prepare(context: LogTaskContext) {
    const sources: WindowLogSource[] = [];
    for (const log of getLogs()) sources.push((log.source ??= await upload(log, context)));
    context.signal.throwIfAborted();
    context.setProgress(0);
    return { taskId: context.taskId, sources };
  }
  return {
    readReport: async (context: LogTaskContext) =>
      getBackend().call('logAnalysis.analyse', await prepare(context), { signal: context.signal }),
    readRange: async (context: LogTaskContext, range: LogRangeRequest) =>
      getBackend().call('logAnalysis.readRange', { ...(await prepare(context)), range }, { signal: context.signal }),
    readAround: async (context: LogTaskContext, input: string, line: number) =>
      getBackend().call(
        'logAnalysis.readAround',
        { ...(await prepare(context)), input, line },
        { signal: context.signal },
      ),
    planBundle: async (context: LogTaskContext, bundle: BundlePlanRequest) =>
      getBackend().call('logAnalysis.planBundle', { ...(await prepare(context)), bundle }, { signal: context.signal }),
    saveBundle: async (context: LogTaskContext, bundle: BundleSaveRequest) =>
      getBackend().call('logAnalysis.saveBundle', { ...(await prepare(context)), bundle }, { signal: context.signal }),
  };
}

const createPathLog = (path: string): AddedLog => ({ id: path, name: path, source: { kind: 'path', path } });

const createUploadLog = (name: string, listFiles: NonNullable<AddedLog['listFiles']>, id = randomId()): AddedLog => ({
  id,
  name,
  source: null,
  listFiles,
});

function createItemLog({ file, folder }: DroppedItem): AddedLog {
  const [path] = getDroppedFilePaths([file]);
  if (path !== undefined) return createPathLog(path);
  if (folder !== null) return createUploadLog(file.name, () => listFolder(folder));
  // A browser does not reveal the path, so a file that is added twice is recognised by these attributes.
  const id = [file.name, file.size, file.lastModified].join('/');
  return createUploadLog(file.name, () => [{ file, relativePath: file.name }], id);
}

export const useLogAnalysisStore = defineStore('logAnalysis', () => {
  const logs = shallowRef<readonly AddedLog[]>([]);
  const task = useLogTask<LogAnalysisResult>();
  const { readReport, ...calls } = createCalls(() => logs.value);
  let pasteCount = 0;

  onHostReconnect(() => {
    for (const log of logs.value) if (log.listFiles !== undefined) log.source = null;
  });

  async function analyse(): Promise<void> {
    // A result must never describe another set of logs.
    task.clear();
    if (logs.value.length > 0) await task.run(readReport);
  }

  function add(...added: readonly AddedLog[]): void {
    if (added.length === 0) return;
    logs.value = [...logs.value, ...added.filter(({ id }) => !logs.value.some((log) => log.id === id))];
    void analyse();
  }

  function remove(...removed: readonly AddedLog[]): void {
    logs.value = logs.value.filter((log) => !removed.includes(log));
    void analyse();
    removed.forEach(discardUpload);
  }

  function addText(text: string): void {
    const name = `pasted-${++pasteCount}`;
    add({ id: randomId(), name, source: { kind: 'text', name, text } });
  }

  /** Adds the files that a browser's folder picker returned. */
  function addPickedFolder(files: readonly File[]): void {
    const [name] = files[0]?.webkitRelativePath.split('/') ?? [];
    if (name !== undefined)
      add(createUploadLog(name, () => files.map((file) => ({ file, relativePath: file.webkitRelativePath }))));
  }

  return {
    logs,
    result: task.result,
    progress: task.progress,
    failure: task.failure,
    cancel: task.cancel,
    analyse,
    addPath: (path: string) => add(createPathLog(path)),
    addItems: (items: readonly DroppedItem[]) => add(...items.map(createItemLog)),
    addPickedFolder,
    addText,
    remove,
    ...calls,
  };
});
