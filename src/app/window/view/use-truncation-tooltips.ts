/** Gives each text that ends in an ellipsis its full text as a tooltip, unless it already has one. */

import { useEventListener } from '@vueuse/core';

/** How far above the hovered element the ellipsis may be, as for a highlighted part of a name in a table cell. */
const MAX_DEPTH = 4;

function isTruncated(element: HTMLElement): boolean {
  const { textOverflow, webkitLineClamp } = getComputedStyle(element);
  if (webkitLineClamp !== 'none' && element.scrollHeight > element.clientHeight) return true;
  return textOverflow === 'ellipsis' && element.scrollWidth > element.clientWidth;
}

export function useTruncationTooltips(): void {
  let titled: HTMLElement | null = null;
  useEventListener('pointerover', ({ target }) => {
    // Virtual lists reuse their elements for other rows, so a title lasts only while the pointer is there.
    titled?.removeAttribute('title');
    titled = null;
    if (!(target instanceof HTMLElement) || target.closest('[title], .monaco-editor, input') !== null) return;
    // A name is shortened in one of its parts, and the tooltip has all of them.
    const name = target.closest<HTMLElement>('.node-name');
    if (name !== null && [...name.children].some((part) => isTruncated(part as HTMLElement))) {
      name.title = name.textContent;
      titled = name;
      return;
    }
    let element: HTMLElement | null = target;
    for (let depth = 0; element !== null && depth < MAX_DEPTH; depth++, element = element.parentElement) {
      if (!isTruncated(element)) continue;
      element.title = element.innerText;
      titled = element;
      return;
    }
  });
}
