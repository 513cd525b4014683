/** The only access to the system's clipboard outside a copy or paste event. */

/** Browsers provide the Clipboard API only over HTTPS and on localhost. */
const getClipboardApi = (): Clipboard | undefined => navigator.clipboard;

/** Returns false if the browser refuses, which it may do unless the user has just clicked or pressed a key. */
export async function writeClipboardText(text: string): Promise<boolean> {
  const api = getClipboardApi();
  if (api === undefined) return writeInCopyEvent(text);
  try {
    await api.writeText(text);
    return true;
  } catch {
    return false;
  }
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
