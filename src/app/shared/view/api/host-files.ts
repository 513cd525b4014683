/**
 * Uploads and downloads files between the browser and the machine that runs the app. The desktop app does not need
 * this, because its UI and its files are on the same machine.
 */

import { toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { ACCESS_KEY_HEADER, FILE_TRANSFER_URL_PATH } from '../../contract/wire-api.ts';
import { ApiError } from './api-client.ts';
import { getBasePath } from './base-path.ts';
import { PageAccessKey } from './page-access-key.ts';

const buildFilesUrl = (query: Readonly<Record<string, string>>): string =>
  `${getBasePath(location)}${FILE_TRANSFER_URL_PATH}?${new URLSearchParams(query).toString()}`;

/** Only a response with status 409 has a message from the web host. Any other has an HTML page, often from a proxy. */
function describeFailure(status: number, text: string): MessageText {
  if (status === 0) return serviceMessages.backendUnreachable();
  if (status === 409) return text;
  return status === 413 ? serviceMessages.uploadTooLargeForProxy() : serviceMessages.fileTransferRefused({ status });
}

/** @param status The HTTP status, or 0 if there was no response. */
function createFileError(status: number, text: string): ApiError {
  const lost = status === 0;
  return new ApiError({
    kind: lost ? 'transient' : 'usage',
    code: lost ? 'ConnectionLost' : 'FileFailed',
    layer: 'app',
    hint: null,
    path: null,
    retrySafe: true,
    ...toTextFields('message', describeFailure(status, text)),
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
    request.setRequestHeader(ACCESS_KEY_HEADER, new PageAccessKey(window).current ?? '');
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
  const headers = { [ACCESS_KEY_HEADER]: new PageAccessKey(window).current ?? '' };
  const response = await fetch(buildFilesUrl({ take: file }), { method: 'POST', headers }).catch(() => null);
  const text = (await response?.text()) ?? '';
  if (response?.status !== 200) throw createFileError(response?.status ?? 0, text);
  const link = document.createElement('a');
  link.href = buildFilesUrl({ code: text });
  link.download = '';
  link.click();
}
