import { describe, expect, it } from 'vitest';
import {
  markNodeDeleted,
  applyZnodeReadResult,
  applyNodeReadFailure,
  applyNodeWriteOutcome,
  getCurrentNodeData,
  applyNodeEdit,
  hasUnsavedData,
  createNodeEditorState,
  revertNodeEdit,
  isSameNodeData,
} from '#app/znodes/view/stores/node-doc.ts';
import { toUtf8Bytes, createApiError, createNodeReadResult } from '../../shared/view/fake-api.ts';

const openDoc = (text: string | null, version: number) =>
  applyZnodeReadResult(createNodeEditorState('c', '/a'), createNodeReadResult(text, version));
const displayedText = (doc: ReturnType<typeof openDoc>): string | null => {
  const data = getCurrentNodeData(doc);
  return data === null ? null : new TextDecoder().decode(data);
};

describe('an open znode', () => {
  it('distinguishes null data from empty data', () => {
    expect(isSameNodeData(null, new Uint8Array(0))).toBe(false);
    const doc = openDoc(null, 0);
    expect(hasUnsavedData(applyNodeEdit(doc, toUtf8Bytes('')))).toBe(true);
    expect(hasUnsavedData(applyNodeEdit(applyNodeEdit(doc, toUtf8Bytes('')), null))).toBe(false);
  });

  it('follows the server while it is not edited, and counts the refreshes', () => {
    const doc = applyZnodeReadResult(openDoc('one', 0), createNodeReadResult('two', 1));
    expect(displayedText(doc)).toBe('two');
    expect(doc.refreshes).toBe(1);
    expect(applyZnodeReadResult(doc, createNodeReadResult('two', 2)).refreshes).toBe(1);
    // Discarding an edit shows the server's value again, but must not increment `refreshes`.
    expect(revertNodeEdit(applyNodeEdit(doc, toUtf8Bytes('mine'))).refreshes).toBe(1);
  });

  it('keeps an edit when a newer value is read, and stores that value separately', () => {
    const doc = applyZnodeReadResult(
      applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')),
      createNodeReadResult('theirs', 1),
    );
    expect(displayedText(doc)).toBe('mine');
    expect(doc.base?.stat.version).toBe(0);
    expect(doc.theirs?.stat.version).toBe(1);
    expect(displayedText(revertNodeEdit(doc))).toBe('theirs');
  });

  it('shows the banner again for a value newer than the one that the user has seen', () => {
    const seen = {
      ...applyZnodeReadResult(applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')), createNodeReadResult('two', 1)),
      theirsSeen: true,
    };
    expect(applyZnodeReadResult(seen, createNodeReadResult('two', 1)).theirsSeen).toBe(true);
    expect(applyZnodeReadResult(seen, createNodeReadResult('three', 2)).theirsSeen).toBe(false);
  });

  it('ends the edit when the server already has the same data', () => {
    const doc = applyZnodeReadResult(
      applyNodeEdit(openDoc('one', 0), toUtf8Bytes('same')),
      createNodeReadResult('same', 1),
    );
    expect(hasUnsavedData(doc)).toBe(false);
    expect(doc.base?.stat.version).toBe(1);
  });

  it('treats a recreated znode as a different one, although the versions are equal', () => {
    const doc = applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine'));
    const other = createNodeReadResult('other', 0, { mzxid: 500n });
    expect(applyZnodeReadResult(doc, { ...other, stat: { ...other.stat, czxid: 500n } }).theirs).not.toBeNull();
  });

  it('switches to the newer value when the user types the original text again', () => {
    const doc = applyZnodeReadResult(
      applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')),
      createNodeReadResult('two', 1),
    );
    const undone = applyNodeEdit(doc, toUtf8Bytes('one'));
    expect(hasUnsavedData(undone)).toBe(false);
    expect(displayedText(undone)).toBe('two');
  });

  it('keeps text that was typed during a save, on top of the saved value', () => {
    const typing = applyNodeEdit(applyNodeEdit(openDoc('one', 0), toUtf8Bytes('sent')), toUtf8Bytes('sent and more'));
    const doc = applyNodeWriteOutcome(typing, toUtf8Bytes('sent'), {
      kind: 'written',
      stat: createNodeReadResult('', 1).stat,
      read: createNodeReadResult('', 1).read,
    });
    expect(displayedText(doc)).toBe('sent and more');
    expect(doc.base?.stat.version).toBe(1);
    expect(displayedText(revertNodeEdit(doc))).toBe('sent');
  });

  it('keeps both values in a conflict', () => {
    const doc = applyNodeWriteOutcome(applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')), toUtf8Bytes('mine'), {
      kind: 'conflict',
      current: createNodeReadResult('theirs', 5),
    });
    expect(displayedText(doc)).toBe('mine');
    expect(doc.conflict?.stat.version).toBe(5);
  });

  it('keeps its edit when the znode is deleted', () => {
    const doc = markNodeDeleted(applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')));
    expect([doc.gone, displayedText(doc), hasUnsavedData(doc)]).toEqual([true, 'mine', true]);
    expect(applyNodeReadFailure(openDoc('one', 0), createApiError('NoNode').failure).gone).toBe(true);
    expect(applyNodeReadFailure(createNodeEditorState('c', '/a'), createApiError('NoNode').failure)).toMatchObject({
      gone: false,
      failure: { code: 'NoNode' },
    });
    expect(applyNodeWriteOutcome(doc, toUtf8Bytes('mine'), { kind: 'gone' }).gone).toBe(true);
  });

  it('keeps its edit when a read fails', () => {
    const doc = applyNodeReadFailure(
      applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')),
      createApiError('ConnectionLoss').failure,
    );
    expect(displayedText(doc)).toBe('mine');
    expect(doc.failure?.code).toBe('ConnectionLoss');
  });

  it('shows changed quota statistics, although their stat is the same', () => {
    expect(displayedText(applyZnodeReadResult(openDoc('count=1', 0), createNodeReadResult('count=2', 0)))).toBe(
      'count=2',
    );
  });

  it('keeps the data of a znode that became unreadable only as long as it is edited', () => {
    const { failure } = createApiError('NoAuth');
    expect(applyNodeReadFailure(openDoc('one', 0), failure).base).toBeNull();
    const edited = applyNodeReadFailure(applyNodeEdit(openDoc('one', 0), toUtf8Bytes('mine')), failure);
    expect([displayedText(edited), edited.base?.stat.version]).toEqual(['mine', 0]);
    expect(revertNodeEdit(edited).base).toBeNull();
  });
});
