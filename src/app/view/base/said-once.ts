/** What a person needs to hear once, however often the app is started. */

const KEY = 'zooscope.said.';

/**
 * Notes that something was said.
 *
 * @param about what it is about, such as the id of a profile
 * @returns false when the very same was said of it before
 */
export function sayOnce(about: string, what: string, storage: Storage = localStorage): boolean {
  try {
    if (storage.getItem(KEY + about) === what) return false;
    storage.setItem(KEY + about, what);
  } catch {
    // Then it is said again with the next start.
  }
  return true;
}
