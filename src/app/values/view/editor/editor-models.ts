/**
 * Keeps a Monaco model for each open document, with its undo stack, cursor and scroll position. An editor borrows the
 * model that it shows, so that state survives a switch to another znode and a move to the other editor group.
 */

import type { editor } from 'monaco-editor/editor';

/** Two groups keep the state of twelve tabs each, and a znode can have a stored and a formatted text. */
export const MAX_IDLE_MODELS = 48;

/** A text that an editor can show. */
export interface EditorDocument {
  /** An object that exists exactly as long as the tab's state. */
  readonly owner: object;
  /** Distinguishes the texts of one owner. */
  readonly slot: string;
  readonly isOpen: () => boolean;
  /** Receives the user's edits, even those that are reported after the editor was given another document. */
  readonly onEdit: (text: string) => void;
}

export interface DocumentModel {
  readonly model: editor.ITextModel;
  /** The text that the document and the model last agreed on. */
  text: string;
  revision: number;
  viewState: editor.ICodeEditorViewState | null;
}

interface Entry {
  readonly document: EditorDocument;
  readonly state: DocumentModel;
  /** Makes the editor that shows the model return it. It is null while the model is idle. */
  recall: (() => void) | null;
}

/** The most recently borrowed model is last. */
const entries = new Set<Entry>();

export const isSameDocument = (a: EditorDocument, b: EditorDocument | null): boolean =>
  a.owner === b?.owner && a.slot === b.slot;

/** Returns a document's model, and creates it if necessary. `recall` must call `returnModel`. */
export function borrowModel(document: EditorDocument, create: () => DocumentModel, recall: () => void): DocumentModel {
  const findEntry = (): Entry | undefined => [...entries].find((entry) => isSameDocument(entry.document, document));
  findEntry()?.recall?.();
  const previous = findEntry();
  if (previous !== undefined) entries.delete(previous);
  const state = previous?.state ?? create();
  entries.add({ document, state, recall });
  return state;
}

export function returnModel(state: DocumentModel): void {
  for (const entry of entries) if (entry.state === state) entry.recall = null;
  disposeUnusedModels();
}

/** Disposes of the idle models of closed documents, and of the oldest ones above the limit. */
export function disposeUnusedModels(): void {
  const idle = [...entries].filter(({ recall }) => recall === null);
  const kept = idle.filter(({ document }) => document.isOpen()).slice(-MAX_IDLE_MODELS);
  for (const entry of idle.filter((each) => !kept.includes(each))) {
    entries.delete(entry);
    entry.state.model.dispose();
  }
}
