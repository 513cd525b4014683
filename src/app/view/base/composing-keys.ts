/**
 * While an input method composes a word (Pinyin, Kana), Enter, Escape and the arrows are its own: they take the letters,
 * give them up, or choose a candidate. Browsers tell the page of them all the same.
 * Must hold: no field, dialog or command of the app sees such a key.
 */

/** The code of every key that an input method has taken. Safari tells of the last one after the composition has ended. */
const TAKEN = 229;

const isTaken = (event: KeyboardEvent): boolean => event.isComposing || event.keyCode === TAKEN;

/** Keeps such keys from every handler in a page. */
export function holdComposingKeys(page: Window): void {
  page.addEventListener(
    'keydown',
    (event) => {
      // The editor follows compositions by itself, and needs their keys for that.
      if (isTaken(event) && !(event.target instanceof Element && event.target.closest('.monaco-editor')))
        event.stopPropagation();
    },
    { capture: true },
  );
  // What it lets pass would go on to dialogs and commands, which listen at the window.
  page.document.addEventListener('keydown', (event) => {
    if (isTaken(event)) event.stopPropagation();
  });
}
