/** Messages about configuration files that are read or written as znodes. */

import { defineMessages } from '../base/keyed-message.ts';

export const configFileMessages = defineMessages('configFile', {
  formatNotChosen:
    'unrecognised file format. To read it as a configuration file with one znode for each key, use import or diff with --format {format}',
  severalDocuments: 'the file has {n} documents: {list}. Choose one with --document',
  document: '{number} (line {line})',
  profileDocument: '{number} (line {line}, profile {profile})',
  noSuchDocument: 'the file has no document {number}. It has {n} {n|document|documents} with keys',
  noKeys: 'the file has no keys, so there is nothing to import',
  tooLarge: 'the file exceeds the limit of {bytes} bytes for a configuration file. Split it into several files',
  exportTooLarge:
    'the subtree exceeds the limit of {bytes} bytes for a configuration file. Export a smaller subtree, or use the default format',
  tooManyZnodes: 'the file exceeds the limit of {limit} znodes for a configuration file. Split it into several files',
  exportTooManyZnodes:
    'the subtree exceeds the limit of {limit} znodes for a configuration file. Export a smaller subtree, or use the default format',
  unrelated:
    'cannot delete extra znodes, because the file has no top-level key in common with {target}. Check the file, the document and the path, or first import it without deleting extra znodes',
  notProperties: 'the file looks like YAML, JSON or XML, not like properties. Check the selected format',
  tooComplex: 'the file is nested too deeply, or its aliases expand too far. Simplify it',
  invalidYaml: 'invalid YAML: {detail}',
  noBreakSpace: 'a no-break space (U+00A0) follows the key or indents the line. Replace it with an ordinary space',
  invalidJson: 'invalid JSON at column {column}. JSON allows no comments, trailing commas or unquoted text',
  invalidEscape: '\\u must be followed by four hex digits. Write a backslash as \\\\',
  notMap: 'the top level must be a map of keys to values. Check that the file has this format',
  complexKey: 'a key must not be a list or a map. Put it in quotes',
  duplicateKey: 'the key {key} appears twice in the same map. Remove one of them',
  unknownAlias: 'no anchor has the name of this alias. Put a value that starts with * in quotes',
  invalidMerge: 'the merge key << needs a map or a list of maps',
  unsupportedTag: 'the tag {tag} is not supported. Put a value that starts with ! in quotes',
  keyTooLong: 'a key exceeds the limit of {limit} characters, including its parents. Shorten it',
  slashInKey:
    'the key {key} contains a slash, which a znode name cannot have and Spring would read as a dot. Keep the key in the file of the application',
  mavenPlaceholder:
    'the key {key} has a placeholder that Maven replaces. Use the built file in target/classes, or put the text in quotes',
  excludeKeys:
    '{problem}. To leave out the {n} {n|key|keys} that cannot be stored, use --exclude with each of these: {patterns}',
  invalidKey: 'the key {key} cannot be a znode: {problem}. Rename or remove the key',
  emptyName: 'a name is empty',
  loneSurrogate: 'the value of {key} has a \\u escape for half of a character. Correct the escape',
});
