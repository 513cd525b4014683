/** Filters what Monaco writes to its live regions for screen readers. It has no option for that. */

const filters = new Set<(message: string) => string>();

/** Call it after an editor has been created, which creates the regions. Returns a function that removes the filter. */
export function filterAnnouncements(filter: (message: string) => string): () => void {
  for (const region of document.querySelectorAll('.monaco-aria-container > *'))
    Object.defineProperty(region, 'textContent', {
      configurable: true,
      get: () => region.firstChild?.nodeValue ?? '',
      set: (message: string) => region.replaceChildren([...filters].reduce((text, apply) => apply(text), message)),
    });
  filters.add(filter);
  return () => filters.delete(filter);
}
