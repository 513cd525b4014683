/**
 * Messages for displaying znode values: their compression and encoding ("layers"), binary formats, JSON tables and
 * hidden secrets.
 */

export const valueFormatMessages = {
  layers: 'Layers',
  showLayers: 'Compression and encoding…',
  sizes: '{stored} stored, {content} inside',
  guessed: 'Encoding guessed from the bytes',
  chosenFor: 'Chosen for {kind}',
  recognise: 'Recognise again',
  readAs: 'Read as…',
  readAsTitle: 'Look at the same bytes in another way. Nothing is changed.',
  storeAs: 'Store as…',
  storeAsTitle: 'Convert the value. Nothing is written before you save.',
  leave: 'Show without decoding {form}',
  storeWithout: 'Store without {form}',
  storeAsUtf8: 'Store as UTF-8',
  headings: {
    instead: 'Read instead as',
    encoding: 'Encoding',
    packing: 'Packed with',
    format: 'Binary format',
    around: 'Pack it all with',
  },
  inexact:
    'An edit is saved as {form} again, but not packed to the byte as its writer did. Unpacked, only your change differs.',
  untried:
    'An edit is saved as {form} again, perhaps not packed to the byte as its writer did. Unpacked, only your change differs.',
  inexactEncoding:
    'This value has one character under two codes of {form}. An edit is saved with the first of them for both.',
  unwritable: 'Remove it to save. Store as UTF-8 only if the programs that read this value expect that.',
  shownAsBytes: 'Its bytes are shown; the menu beside Save writes them to a file.',
  reading: '{form} is decoded to be read. It is edited as bytes.',
  readingOf: 'Data of {path}, to be read',
  showBytes: 'Show the bytes',
  loadContent: 'Load the content from a file, keeping the layers…',
  saveContent: 'Save the decoded content to a file',
  within: 'Shown decoded from {layers}, and saved in that form again.',
  layersChange: 'It is stored as {to} instead of {from}.',
  noLayers: 'plain bytes',
  many: 'Values within {layers} are changed inside and stored so again. Packed bytes may differ from their writer’s.',
  unreached:
    '{n} value, further down the list, cannot be changed here: edit it in its node. | {n} values, further down the list, cannot be changed here: edit each in its node.',
  faults: {
    malformed: 'The value is not {form}, or it is damaged or cut short.',
    tooLarge: 'This {form} unpacks to more than {detail}, which is the limit.',
    tooDeep: '{form} lies below {detail} other layers, which is the limit.',
    dictionary: 'This {form} needs the dictionary of the program that wrote it.',
    character: '{form} has no character “{detail}”.',
    notText: 'Only text can be stored as {form}.',
    unknownLayer: 'There is no layer {form}.',
  },
  table: { label: 'Objects of {path}', which: 'List', filter: 'Filter the rows', rows: '{n} row | {n} rows' },
  secrets: {
    hidden: 'What looks like a secret is hidden.',
    hiddenLocked: 'What looks like a secret is hidden. Show it to edit the value.',
    shown: 'Secrets are shown.',
    change: 'Change without showing…',
    show: 'Show secrets',
    hide: 'Hide secrets',
    brief: 'hidden, looks like a secret',
    setting: 'Hide secrets until asked',
    settingHint: 'Passwords, tokens and keys in a node’s data, among its children, in comparisons and in the feed.',
  },
};
