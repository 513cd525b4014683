/** The only access to the system's clipboard outside a copy or paste event. */

/** Browsers provide the Clipboard API only over HTTPS and on localhost. */
const getClipboardApi = (): Clipboard | undefined => navigator.clipboard;

/** Rejects if the browser refuses, which it may do unless the user has just clicked or pressed a key. */
export async function writeClipboardText(text: string): Promise<void> {
  const api = getClipboardApi();
  if (api !== undefined) await api.writeText(text);
  else if (!writeInCopyEvent(text)) throw new Error('The browser refused to write to the clipboard.');
}

/** Returns null if the browser refuses. */
export const readClipboardText = async (): Promise<string | null> =>
  (await getClipboardApi()
    ?.readText()
    .catch(() => null)) ?? null;

/** Causes a copy event and fills it. Unlike copying from a hidden field, this leaves the focus and the selection alone. */
function writeInCopyEvent(text: string): boolean {
  let isWritten = false;
  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  const fill = (event: ClipboardEvent): void => {
    event.preventDefault();
    // The focused editor would replace the text with its own selection.
    event.stopImmediatePropagation();
    event.clipboardData?.setData('text/plain', text);
    isWritten = event.clipboardData !== null;
  };
  // WebKit sends no copy event while nothing is selected, unless this event is cancelled.
  addEventListener('beforecopy', (event) => event.preventDefault(), options);
  addEventListener('copy', fill, options);
  document.execCommand('copy');
  listeners.abort();
  return isWritten;
}
