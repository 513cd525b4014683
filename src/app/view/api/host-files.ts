/** Files between this browser and the machine where the app runs. In the desktop both are the same, and nothing is carried. */

import { FILES_PATH, bearer } from '../../contract/wire-api.ts';
import { ApiError } from './api-client.ts';
import { PageKey } from './page-key.ts';

const addressOf = (asked: Readonly<Record<string, string>>): string =>
  `${FILES_PATH}?${new URLSearchParams(asked).toString()}`;

/** @param status 0: no answer */
function failed(status: number, text: string): ApiError {
  const lost = status === 0;
  return new ApiError({
    kind: lost ? 'weather' : 'usage',
    code: lost ? 'ConnectionLost' : 'FileFailed',
    layer: 'app',
    hint: null,
    path: null,
    retrySafe: true,
    message: lost ? 'Zooscope did not answer' : text,
  });
}

const STOPPED = {
  kind: 'cancelled',
  code: 'Cancelled',
  message: 'the upload was stopped',
  layer: 'app',
  hint: null,
  path: null,
  retrySafe: true,
} as const;

/**
 * Brings a file to the folder for exports.
 *
 * @param told how much of it has gone, from 0 to 1
 * @returns where it lies there. @throws ApiError
 */
export function uploadFile(file: File, told: (part: number) => void, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    // fetch does not tell how far it is.
    const request = new XMLHttpRequest();
    request.open('POST', addressOf({ name: file.name }));
    request.setRequestHeader('authorization', bearer(new PageKey(window).current ?? ''));
    request.upload.addEventListener('progress', ({ loaded, total }) => told(total === 0 ? 1 : loaded / total));
    request.addEventListener('load', () =>
      request.status === 200 ? resolve(request.responseText) : reject(failed(request.status, request.responseText)),
    );
    request.addEventListener('error', () => reject(failed(0, '')));
    request.addEventListener('abort', () => reject(new ApiError(STOPPED)));
    signal.addEventListener('abort', () => request.abort(), { once: true });
    request.send(file);
  });
}

/** Has the browser download a file of the folder for exports. @throws ApiError */
export async function downloadFile(file: string): Promise<void> {
  const headers = { authorization: bearer(new PageKey(window).current ?? '') };
  const answer = await fetch(addressOf({ take: file }), { method: 'POST', headers }).catch(() => null);
  const text = (await answer?.text()) ?? '';
  if (answer?.status !== 200) throw failed(answer?.status ?? 0, text);
  const link = document.createElement('a');
  link.href = addressOf({ code: text });
  link.download = '';
  link.click();
}
