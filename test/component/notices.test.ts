/** Tests how the window shows the backend's notices. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { createMemoryDocumentStore } from '../unit/app/shared/service/service-harness.ts';
import { click, findControl } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('the notice about a file of a newer release is shown as an error', async () => {
  const settings = createMemoryDocumentStore({ kind: 'document', value: { schema: 99 } });
  await (await openWindow({}, { stores: { settings } })).show();
  expect(document.querySelector('.toast.error')?.textContent).toContain('was written by a newer release');
});

async function showAndWait(notify: (toasts: ReturnType<typeof useToastsStore>) => unknown): Promise<void> {
  await (await openWindow()).show();
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  notify(useToastsStore());
  await vi.advanceTimersByTimeAsync(29_000);
  expect(document.querySelector('.toast')).not.toBeNull();
  await vi.advanceTimersByTimeAsync(1_000);
  vi.useRealTimers();
}

const ACTION = { label: 'Show', run: () => undefined };

test('an old warning leaves the status bar, and keeps its action in the list', async () => {
  await showAndWait((toasts) => toasts.showSticky('Something happened', ACTION, undefined, 'warning'));
  expect(document.querySelector('.toast')).toBeNull();
  expect(document.querySelector('.count.text-warning')?.textContent).toBe('+1');
  await click('Notifications');
  await findControl('Dismiss all');
  await findControl('Show');
});

test('an old error of another connection leaves the status bar', async () => {
  await showAndWait((toasts) => toasts.showError('Failed', new Error('no'), 'another connection'));
  expect(document.querySelector('.toast')).toBeNull();
  expect(document.querySelector('.count.text-danger')?.textContent).toBe('+1');
});

test('an old error stays in the status bar', async () => {
  await showAndWait((toasts) => toasts.showError('Failed', new Error('no')));
  expect(document.querySelector('.toast.error')).not.toBeNull();
});

test('an old notice that holds work stays in the status bar', async () => {
  await showAndWait((toasts) => toasts.showSticky('A paste is waiting', { ...ACTION, holdsWork: true }));
  expect(document.querySelector('.toast')).not.toBeNull();
});
