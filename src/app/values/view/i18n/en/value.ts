/**
 * Messages for displaying znode values: their compression and encoding ("layers"), binary formats, JSON tables and
 * hidden secrets.
 */

export const valueMessages = {
  layers: 'Layers',
  showLayers: 'Compression and encoding…',
  sizes: '{stored} stored, {content} decoded',
  guessed: 'Character encoding guessed from the data',
  selectedFor: 'Format selected manually for {kind}',
  recognise: 'Detect automatically',
  readAs: 'Read as…',
  readAsTitle: 'Decode the data in another format. The stored bytes do not change.',
  storeAs: 'Store as…',
  storeAsTitle: 'Convert the data to another compression or encoding. Nothing is written until you save.',
  leave: 'Show without decoding {form}',
  storeWithout: 'Store without {form}',
  storeAsUtf8: 'Store as UTF-8',
  headings: {
    instead: 'Other formats',
    encoding: 'Encoding',
    scalar: 'String or integer',
    packing: 'Compression or wrapper',
    format: 'Binary format',
    around: 'Add outer layer',
  },
  inexact:
    'When you save, Zooscope encodes the data as {form} again. The encoded bytes will differ from the original encoder’s output, but the decoded data will be exactly what you saved.',
  untried:
    'When you save, Zooscope encodes the data as {form} again. The encoded bytes may differ from the original encoder’s output, but the decoded data will be exactly what you saved.',
  inexactEncoding:
    'Encoding this text as {form} again does not give the original bytes. If you save a change, the bytes of unedited characters may also change.',
  unwritable:
    'Remove the unsupported character before you save. If the applications that read this znode expect UTF-8, you can store the data as UTF-8 instead.',
  shownAsBytes: 'The raw bytes are shown. To export them, use “Save to file” in the data menu.',
  reading: 'The decoded {form} data is read-only. To edit the data, click “Show bytes”.',
  readingOf: 'Data of {path}, read-only',
  showBytes: 'Show bytes',
  loadContent: 'Load decoded content from file…',
  saveContent: 'Save decoded content to file',
  within: 'This preview shows the decoded data. Zooscope will encode the data as {layers} again when you save.',
  layersChange: 'The data will be stored as {to} instead of {from}.',
  noLayers: 'plain bytes',
  many: 'Values stored as {layers} are decoded, changed and encoded again. Zooscope’s encoder may produce different bytes than the original encoder.',
  unreached:
    '{n} {n|value|values} in the list below cannot be changed here. Open {n|its znode to edit it|their znodes to edit them}.',
  faults: {
    malformed: 'The data is not valid {form}. It may be corrupt or truncated.',
    tooLarge: 'The decoded {form} data exceeds the limit of {detail}.',
    tooDeep: 'The {form} layer was not decoded, because the data exceeds the limit of {detail} nested layers.',
    dictionary: 'This {form} data cannot be decoded without the dictionary that was used to compress it.',
    character: '{form} cannot encode the character “{detail}”.',
    notText: 'Only text can be stored as {form}.',
    notInteger: 'The data is stored as {form}, so it must be an integer in the range {detail}.',
    tooLong: '{form} can hold at most {detail} bytes. Shorten the text.',
    unknownLayer: 'Unknown compression or encoding: {form}.',
  },
  table: { label: 'Objects in {path}', which: 'List', filter: 'Filter rows', rows: '{n} {n|row|rows}' },
  saveMask: {
    title: 'Save •••••• as text?',
    one: 'The new value of {path} contains ••••••, which Zooscope shows in place of a secret. Applications would read these dots, not the secret.',
    many: 'The new values of {n} znodes, including {path}, contain ••••••, which Zooscope shows in place of a secret. Applications would read these dots, not the secret.',
  },
  copySecrets: {
    title: 'Include hidden secrets?',
    text: 'Include them to paste into a znode. For a ticket or a chat, copy without them: each secret becomes ••••••.',
    include: 'Copy with secrets',
    omit: 'Copy without secrets',
  },
  secrets: {
    hidden: 'Possible secrets are hidden.',
    hiddenLocked: 'To edit the bytes, click “Show secrets”.',
    onLine: 'Line {line} has a hidden secret.',
    shown: 'Secrets are shown.',
    show: 'Show secrets',
    hide: 'Hide secrets',
    brief: 'hidden (possible secret)',
    setting: 'Hide secrets by default',
    settingHint: 'Masks passwords, tokens and keys in znode data, child lists, comparisons and watch events.',
  },
};
