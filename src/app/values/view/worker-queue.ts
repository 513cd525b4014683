/** Runs slow, pure functions in a worker, so that they do not block the window and can be stopped. */

/** Resolves to `unfinished` if the worker failed, ran out of time or was cancelled. Never rejects. */
export type WorkerCall<Request, Reply> = (request: Request, signal?: AbortSignal) => Promise<Reply | 'unfinished'>;

/** The worker starts on first use, and gets one request at a time. It must reply to each with one message. */
export function createWorkerQueue<Request, Reply>(
  startWorker: () => Worker,
  timeoutMs: number,
): WorkerCall<Request, Reply> {
  let worker: Worker | undefined;
  let queue: Promise<unknown> = Promise.resolve();

  async function run(request: Request, signal: AbortSignal | undefined): Promise<Reply | 'unfinished'> {
    if (signal?.aborted) return 'unfinished';
    let timer: ReturnType<typeof setTimeout> | undefined;

    try {
      return await new Promise((resolve, reject) => {
        timer = setTimeout(reject, timeoutMs);
        signal?.addEventListener('abort', reject, { once: true });

        worker ??= startWorker();
        worker.onmessage = ({ data }: MessageEvent<Reply>) => resolve(data);
        worker.onerror = reject;
        worker.postMessage(request);
      });
    } catch {
      worker?.terminate();
      worker = undefined;
      return 'unfinished';
    } finally {
      clearTimeout(timer);
    }
  }

  return (request, signal) => {
    const result = queue.then(() => run(request, signal));
    queue = result;
    return result;
  };
}
