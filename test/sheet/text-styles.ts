/** Reads the computed styles of a screen. Unlike pixels, they can be compared while times, ports and zxids differ. */

import type { Page } from 'playwright-core';

/** Returns the style and rectangle of each text and control. If a dialog is open, it covers only that dialog. */
export const readTextStyles = (page: Page): Promise<unknown[]> =>
  page.evaluate(() => {
    const root = [...document.querySelectorAll('[role=dialog], [role=alertdialog]')].at(-1) ?? document.body;
    return [root, ...root.querySelectorAll('*')].flatMap((element) => {
      const textNodes = [...element.childNodes].filter((node) => node instanceof Text && node.data.trim() !== '');
      const isBox = element === root || element.matches('button, input, textarea');
      if (!isBox && textNodes.length === 0) return [];
      if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return [];
      const range = document.createRange();
      range.selectNodeContents(element);
      const { x, y, width, height } = (isBox ? element : range).getBoundingClientRect();
      const style = getComputedStyle(element);
      return {
        box: isBox ? (element.getAttribute('role') ?? element.localName) : undefined,
        text: (element === root ? '' : (element.textContent ?? '')).trim().slice(0, 120),
        rect: [x, y, width, height].map(Math.round),
        colour: style.color,
        font: `${style.fontWeight} ${style.fontSize} ${style.fontFamily.split(',')[0]}`,
        background: isBox ? style.backgroundColor : undefined,
        disabled: element.matches(':disabled') || undefined,
        focused: element === document.activeElement || undefined,
        toast: element.closest('[aria-label=Notifications], [aria-label=通知]') !== null || undefined,
      };
    });
  });
