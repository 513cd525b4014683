/**
 * Uploads and downloads files between the browser and the machine that runs the app. The desktop app does not need
 * this, because both are the same machine.
 */

import { FILES_PATH, bearer } from '../../contract/wire-api.ts';
import { ApiError } from './api-client.ts';
import { PageKey } from './page-key.ts';

const addressOf = (asked: Readonly<Record<string, string>>): string =>
  `${FILES_PATH}?${new URLSearchParams(asked).toString()}`;

/** @param status The HTTP status, or 0 if there was no response. */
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
 * Uploads a file to the host's export folder.
 *
 * @param onProgress Receives the uploaded fraction, from 0 to 1.
 * @returns The path of the file on the host.
 * @throws ApiError if the upload fails or is cancelled.
 */
export function uploadFile(file: File, told: (part: number) => void, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    // XMLHttpRequest is used because fetch does not report upload progress.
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

/**
 * Starts a browser download of a file in the host's export folder.
 *
 * @throws ApiError if the host refuses the request or does not respond.
 */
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
