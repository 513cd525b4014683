/**
 * Messages that only the desktop app uses: closing the window, crash recovery, and links opened from the operating
 * system.
 */

export const desktopMessages = {
  leaveTitle: 'Close Zooscope?',
  leaveText: 'The app ends with its window.',
  dialog: 'The open dialog is not finished.',
  jobs: '{n} job stops: | {n} jobs stop:',
  crashed:
    'The window stopped working and was loaded again. {n} edit that was not saved is lost. | The window stopped working and was loaded again. {n} edits that were not saved are lost.',
  badLink: 'This link names no ZooKeeper servers: {link}',
};
