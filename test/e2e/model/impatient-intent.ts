/** What the impatient user has asked of one znode. It knows nothing of how or when the window saves. */

export class ZnodeIntent {
  /** The text that the editor last showed. */
  shownText = '';
  /** Whether a save may fail, because of another client, a lost connection or a discarded save. */
  mayFail = false;
  version = 0;
  /** The last typed text that has not been undone or discarded. */
  #typed: string | null = null;
  readonly #values: string[];
  #isLastWriteForeign = false;
  /** The saves that may still be applied, oldest first. `stall` numbers the stall that kept one from being sent. */
  #requests: { readonly text: string; readonly stall: number | null }[] = [];
  #wanted: string | null = null;
  #hasUndoneWanted = false;
  #hasDiscardedEdit = false;

  constructor(initial: string) {
    this.#values = [initial];
  }

  get serverText(): string {
    return this.#values.at(-1)!;
  }

  /** @param text Null if a dialog may have taken the input. */
  type(text: string | null): void {
    this.#typed = text;
    this.#hasDiscardedEdit = false;
  }

  save(text: string, stall: number | null, isVisiblyUnsaved = true): void {
    this.#requests.push({ text, stall });
    // Without a new edit, there is nothing to save, even if a discarded save is about to replace the shown text.
    if (this.#hasDiscardedEdit && !isVisiblyUnsaved) return;
    this.#hasDiscardedEdit = false;
    this.#wanted = text;
    this.#hasUndoneWanted = false;
  }

  undo(): void {
    this.#typed = null;
    this.#hasUndoneWanted = true;
  }

  /** A save that was requested during the current stall cannot have been sent, so it must never be applied. */
  discard(stall: number | null): void {
    this.#requests = this.#requests.filter((request) => stall === null || request.stall !== stall);
    this.#typed = this.#wanted = null;
    this.mayFail = this.#hasDiscardedEdit = true;
  }

  /** Starts again when the editor shows the server's value without an edit. */
  catchUp(): void {
    if (this.mayFail) this.#wanted = null;
    this.mayFail = false;
  }

  /** Records the next version. Returns a problem, or null. */
  observe(text: string, version: number, isForeign: boolean): string | null {
    const unseen = version - this.version - 1;
    this.version = version;
    this.#values.push(text);
    this.#isLastWriteForeign = isForeign;
    if (isForeign) return null;
    // Each version uses up one request, and the earlier ones are superseded.
    const at = this.#requests.findIndex((request, index) => index >= unseen && request.text === text);
    this.#requests.splice(0, at + 1);
    return at < 0 ? `got "${text}", which was not saved, was withdrawn or was applied before` : null;
  }

  /** Returns what is wrong once the link works and the window has had time, or null. */
  check(isVisiblyUnsaved: boolean): string | null {
    const { serverText } = this;
    const typed = this.#typed;
    const wanted = this.#wanted;
    if (typed !== null && !isVisiblyUnsaved && !this.#values.some((text) => text.includes(typed)))
      return `has lost the typed "${typed}"`;
    if (wanted === null || wanted === serverText) return null;
    if (this.#isLastWriteForeign && this.#values.includes(wanted)) return null;
    if (this.mayFail && (isVisiblyUnsaved || this.#hasUndoneWanted)) return null;
    return `holds "${serverText}", but the user last saved "${wanted}"`;
  }
}
