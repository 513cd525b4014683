/** Messages for the dialogs of the Help menu, and for the editor's context menu. */

export const helpMessages = {
  manual: 'Manual',
  contents: 'Contents',
  search: 'Search the manual',
  searchFor: 'Search the manual for “{text}”',
  hits: 'Search results',
  noHits: 'No section found',
  noHitsAdvice: 'Try another English word, or the name of an option or an error.',
  shortcuts: 'Keyboard shortcuts',
  scopes: { global: 'Anywhere', tree: 'In the tree' },
  about: 'About Zooscope',
  aboutText: 'An admin client for Apache ZooKeeper. Licensed under the Apache License 2.0.',
};

export const editorMenuMessages = { cut: 'Cut', copy: 'Copy', paste: 'Paste', changeAll: 'Change all occurrences' };
