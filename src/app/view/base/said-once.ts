/** Tracks notices that the user should see only once, even across restarts of the app. */

const KEY = 'zooscope.said.';

/**
 * Records that a notice is being shown.
 *
 * @param topic What the notice is about, such as the ID of a profile.
 * @returns False if the same notice was already shown for this topic.
 */
export function sayOnce(about: string, what: string, storage: Storage = localStorage): boolean {
  try {
    if (storage.getItem(KEY + about) === what) return false;
    storage.setItem(KEY + about, what);
  } catch {
    // Without storage, the notice is shown again after the next start.
  }
  return true;
}
