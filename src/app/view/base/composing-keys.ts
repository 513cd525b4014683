/**
 * While an input method (IME) composes text, such as Pinyin or Kana, it uses Enter, Escape and the arrow keys to
 * confirm, cancel or pick a candidate. Browsers still send these key events to the page. No field, dialog or command of
 * the app may receive them.
 */

/** The keyCode of any key that an IME has handled. Safari reports the last such key after the composition has ended. */
const IME_KEY_CODE = 229;

const isImeKey = (event: KeyboardEvent): boolean => event.isComposing || event.keyCode === IME_KEY_CODE;

/** Stops key events that belong to an IME composition from reaching the page's handlers. */
export function blockImeKeyEvents(page: Window): void {
  page.addEventListener(
    'keydown',
    (event) => {
      // Monaco tracks compositions itself and needs these key events.
      if (isImeKey(event) && !(event.target instanceof Element && event.target.closest('.monaco-editor')))
        event.stopPropagation();
    },
    { capture: true },
  );
  // Stop the events that Monaco lets bubble, before they reach the dialogs and commands that listen on the window.
  page.document.addEventListener('keydown', (event) => {
    if (isImeKey(event)) event.stopPropagation();
  });
}
