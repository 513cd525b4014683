/** Finds and operates controls by their English names. While a dialog is open, only its controls can be used. */

import { DOMWrapper, flushPromises } from '@vue/test-utils';
import { expect, vi } from 'vitest';

type Control = DOMWrapper<HTMLInputElement>;

const normalize = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

/** The limit leaves time to compile a lazily loaded component on a busy machine. */
export const waitFor = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 15_000, interval: 10 });

export const waitForText = (text: string): Promise<void> =>
  waitFor(() => expect(normalize(document.body.textContent)).toContain(text));

const getTopLayer = (): Element =>
  [...document.querySelectorAll('[role=dialog], [role=alertdialog], .select-list')].at(-1) ?? document.body;

const nameOf = (element: HTMLInputElement): string =>
  normalize(element.getAttribute('aria-label') ?? (element.labels?.[0] ?? element).textContent);

/** Waits until exactly one control has this name. */
export function findControl(name: string | RegExp): Promise<Control> {
  return waitFor(() => {
    const controls = [
      ...getTopLayer().querySelectorAll<HTMLInputElement>('button, input:not([aria-hidden]), textarea, [role=option]'),
    ];
    const found = controls.filter((each) =>
      typeof name === 'string' ? nameOf(each) === name : name.test(nameOf(each)),
    );
    if (found.length !== 1)
      throw new Error(`${found.length} controls are named ${name}: ${controls.map(nameOf).join(' | ')}`);
    return new DOMWrapper(found[0]);
  });
}

export async function isDisabled(name: string | RegExp): Promise<boolean> {
  return (await findControl(name)).element.matches('[disabled], [aria-disabled=true]');
}

async function operate(name: string | RegExp, action: (control: Control) => Promise<void>): Promise<void> {
  await findControl(name);
  await waitFor(async () => expect(await isDisabled(name), `${name} is disabled`).toBe(false));
  await action(await findControl(name));
  await flushPromises();
}

export const click = (name: string | RegExp) => operate(name, (control) => control.trigger('click'));

export const fill = (name: string | RegExp, text: string) => operate(name, (control) => control.setValue(text));

/** Sends the key to the app's listeners. Unlike a browser, happy-dom has no default action for it. */
export const press = (name: string | RegExp, key: string) =>
  operate(name, (control) => control.trigger('keydown', { key }));

export async function selectOption(name: string, option: string): Promise<void> {
  await press(name, 'ArrowDown');
  await press(option, 'Enter');
}
