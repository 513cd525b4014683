/**
 * Uploads and downloads files between the browser and the machine that runs the app. The desktop app does not need
 * this, because its UI and its files are on the same machine.
 */

import { toTextFields } from '../../../core/base/keyed-message.ts';
import { serviceMessages } from '../../../core/messages/service.ts';
import { FILE_TRANSFER_URL_PATH, formatBearerHeader } from '../../contract/wire-api.ts';
import { ApiError } from './api-client.ts';
import { PageAccessKey } from './page-access-key.ts';

const buildFilesUrl = (query: Readonly<Record<string, string>>): string =>
  `${FILE_TRANSFER_URL_PATH}?${new URLSearchParams(query).toString()}`;

/** @param status The HTTP status, or 0 if there was no response. */
function createFileError(status: number, text: string): ApiError {
  const lost = status === 0;
  return new ApiError({
    kind: lost ? 'weather' : 'usage',
    code: lost ? 'ConnectionLost' : 'FileFailed',
    layer: 'app',
    hint: null,
    path: null,
    retrySafe: true,
    ...toTextFields('message', lost ? serviceMessages.backendUnreachable() : text),
  });
}

const UPLOAD_CANCELLED = {
  kind: 'cancelled',
  code: 'Cancelled',
  ...toTextFields('message', serviceMessages.uploadCancelled()),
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
export function uploadFile(file: File, onProgress: (fraction: number) => void, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    // XMLHttpRequest is used because fetch does not report upload progress.
    const request = new XMLHttpRequest();
    request.open('POST', buildFilesUrl({ name: file.name }));
    request.setRequestHeader('authorization', formatBearerHeader(new PageAccessKey(window).current ?? ''));
    request.upload.addEventListener('progress', ({ loaded, total }) => onProgress(total === 0 ? 1 : loaded / total));
    request.addEventListener('load', () =>
      request.status === 200
        ? resolve(request.responseText)
        : reject(createFileError(request.status, request.responseText)),
    );
    request.addEventListener('error', () => reject(createFileError(0, '')));
    request.addEventListener('abort', () => reject(new ApiError(UPLOAD_CANCELLED)));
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
  const headers = { authorization: formatBearerHeader(new PageAccessKey(window).current ?? '') };
  const response = await fetch(buildFilesUrl({ take: file }), { method: 'POST', headers }).catch(() => null);
  const text = (await response?.text()) ?? '';
  if (response?.status !== 200) throw createFileError(response?.status ?? 0, text);
  const link = document.createElement('a');
  link.href = buildFilesUrl({ code: text });
  link.download = '';
  link.click();
}
