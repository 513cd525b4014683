/** Tests which Monaco models are kept, and that a model has one editor at a time. */

import { afterEach, expect, test } from 'vitest';
import {
  borrowModel,
  disposeUnusedModels,
  MAX_IDLE_MODELS,
  returnModel,
  type DocumentModel,
} from '#app/values/view/editor/editor-models.ts';

const openOwners = new Set<object>();
const disposed: string[] = [];

function openTab(name: string) {
  const owner = {};
  openOwners.add(owner);
  const create = () => ({ model: { dispose: () => disposed.push(name) } }) as unknown as DocumentModel;
  const borrow = (slot = 'stored', recall = (): void => undefined): DocumentModel =>
    borrowModel({ owner, slot, isOpen: () => openOwners.has(owner), onEdit: () => undefined }, create, recall);
  return { borrow, close: () => openOwners.delete(owner) };
}

afterEach(() => {
  openOwners.clear();
  disposeUnusedModels();
  disposed.length = 0;
});

test('browsing through any number of preview tabs keeps the model of an open tab', () => {
  const pinned = openTab('pinned');
  const model = pinned.borrow();
  returnModel(model);
  for (let n = 0; n < 2 * MAX_IDLE_MODELS; n++) {
    const preview = openTab('preview');
    const shown = preview.borrow();
    preview.close();
    returnModel(shown);
  }

  expect(disposed).toEqual(Array.from({ length: 2 * MAX_IDLE_MODELS }, () => 'preview'));
  expect(pinned.borrow()).toBe(model);
  returnModel(model);
});

test('above the limit, the oldest idle model is disposed of, and never one that is shown', () => {
  const shown = openTab('shown').borrow();
  for (let n = 0; n <= MAX_IDLE_MODELS; n++) returnModel(openTab(`idle ${n}`).borrow());

  expect(disposed).toEqual(['idle 0']);
  returnModel(shown);
});

test('an editor takes a model over from the editor that shows it, and each slot has its own model', () => {
  const tab = openTab('moved');
  let recalls = 0;
  const model: DocumentModel = tab.borrow('stored', () => {
    recalls++;
    returnModel(model);
  });
  const formatted = tab.borrow('formatted');
  expect([formatted === model, recalls]).toEqual([false, 0]);

  expect([tab.borrow() === model, recalls]).toEqual([true, 1]);
  for (const each of [model, formatted]) returnModel(each);
});
