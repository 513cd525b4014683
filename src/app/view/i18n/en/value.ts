/**
 * Messages for displaying znode values: their compression and encoding ("layers"), binary formats, JSON tables and
 * hidden secrets.
 */

export const valueFormatMessages = {
  layers: 'Layers',
  showLayers: 'Compression and encoding…',
  sizes: '{stored} stored, {content} decoded',
  guessed: 'Encoding guessed from the bytes',
  chosenFor: 'Selected for {kind}',
  recognise: 'Detect automatically',
  readAs: 'Read as…',
  readAsTitle: 'Decode the same bytes differently, without changing them.',
  storeAs: 'Store as…',
  storeAsTitle: 'Convert the value. Nothing is written before you save.',
  leave: 'Show without decoding {form}',
  storeWithout: 'Store without {form}',
  storeAsUtf8: 'Store as UTF-8',
  headings: {
    instead: 'Read instead as',
    encoding: 'Encoding',
    packing: 'Compression or wrapper',
    format: 'Binary format',
    around: 'Add outer layer',
  },
  inexact:
    'An edit is saved as {form} again. The stored bytes differ from the original encoder’s, but the decoded data differs only by your edit.',
  untried:
    'An edit is saved as {form} again. The stored bytes may differ from the original encoder’s, but the decoded data differs only by your edit.',
  inexactEncoding:
    'This value has one character under two codes of {form}. An edit is saved with the first of them for both.',
  unwritable: 'Remove it to save. Store as UTF-8 only if the programs that read this value expect that.',
  shownAsBytes: 'The raw bytes are shown. To export them, use “Save to file” in the data menu.',
  reading: '{form} is shown decoded and read-only. To edit it, show the bytes.',
  readingOf: 'Data of {path}, read-only',
  showBytes: 'Show bytes',
  loadContent: 'Load decoded content from file…',
  saveContent: 'Save decoded content to file',
  within: 'Shown decoded from {layers}, and saved in that form again.',
  layersChange: 'It is stored as {to} instead of {from}.',
  noLayers: 'plain bytes',
  many: 'Values within {layers} are changed inside and stored so again. Packed bytes may differ from their writer’s.',
  unreached:
    '{n} value, further down the list, cannot be changed here: edit it in its znode. | {n} values, further down the list, cannot be changed here: edit each in its znode.',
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
    hidden: 'Possible secrets are hidden.',
    hiddenLocked: 'Possible secrets are hidden. Show them to edit the data.',
    shown: 'Secrets are shown.',
    change: 'Change without showing…',
    show: 'Show secrets',
    hide: 'Hide secrets',
    brief: 'hidden, looks like a secret',
    setting: 'Hide secrets until asked',
    settingHint: 'Masks passwords, tokens and keys in znode data, child lists, comparisons and watch events.',
  },
};
