/** The reasons why a custom lens file cannot be loaded. The caller names the file. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const lensFileMessages = defineMessages('lensFile', {
  unreadable: 'cannot read the lens file or folder ({code}). Check that it exists and that you have read permission',
  wrongExtension: 'unsupported lens file type. Write the lens in JSON, and use the extension .json',
  tooManyFiles: 'lens file skipped, because the folder exceeds the limit of {limit} lens files',
  tooLarge: 'a lens file must be a regular file of at most {kilobytes} kB',
  duplicateName: 'a lens named {name} already exists. Rename the file',
  secretsIgnored:
    'cannot hide the secrets that the lens {file} marks, because it is invalid: {problem}. Correct that file in {folder}, or remove it',
  nestedTooDeeply: 'the JSON is nested too deeply',
  invalidJson: 'invalid JSON in line {line}: {reason}',
  topLevel: 'the top-level value',
  unknownField: 'unknown field {field}. The valid fields are {fields}',
  missingField: 'the required field {field} is missing',
  notObject: '{field} must be an object',
  notArray: '{field} must be an array',
  notString: '{field} must be a string',
  notBoolean: '{field} must be true or false',
  notText: '{field} must be a string, or an object with the fields "en" and "zh"',
  empty: '{field} must not be empty',
  tooManyEntries: '{field} exceeds the limit of {limit} entries',
  tooLong: '{field} exceeds the limit of {limit} characters',
  unclosedBracket: 'the pattern in {field} has an unclosed bracket',
  recursiveWildcard: '{field} must not contain **. That wildcard is allowed only in the "nodes" section',
  absolutePath: "{field} must be relative to the application's root znode. Remove the leading slash",
  notPlainPath: '{field} must be a plain path, without wildcards or placeholders',
  notChildName: '{field} must be the name of a child znode, without slashes',
  invalidShow: '{field} must be one of {keywords}, a JSON path such as $.host, or text with a placeholder',
  unsupportedFilter: 'the filter in {field} cannot test ACLs or the address of an ephemeral owner',
  invalidFilter: 'invalid filter in {field} at character {position}: {cause}',
  unsupportedVersion: '{field} must be 1. To load a newer lens format, upgrade Zooscope',
  invalidSeverity: '{field} must be error, warning or info',
  invalidTone: '{field} is invalid and deprecated. Use "severity": "error", "warning" or "info" instead',
  severityCount: '{field} must have exactly one severity',
  unknownPlaceholder: '{field} uses the placeholder {placeholder}, which is not defined in its path',
});
