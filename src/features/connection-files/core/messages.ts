/** Messages about saved connections and their import. They never quote a value that could be a password. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const connectionFileMessages = defineMessages('connectionFile', {
  fileNotFound: 'the connection file was not found',
  tooLarge: 'the connection file exceeds the limit of {max} bytes',
  tooManyConnections: 'the file exceeds the limit of {max} connections. Split it into smaller files',
  noConnections: 'the {tool} file contains no connections',
  unknownFormat:
    "no connections were found. The supported formats are prettyZoo.cfg, ZooInspector's defaultConnectionSettings.cfg, ZooNavigator's CONNECTION_ variables and Zooscope's connection export",
  thisFile: 'this list of connections',
  passwordsNotInFile: 'the saved passwords are not in this file, so you must enter them again',
  unsupportedVersion: 'this release can read the connection file format only up to version {version}. Update Zooscope',
  invalidJson: 'the file contains invalid or truncated JSON',
  invalidJsonAtLine: 'the file contains invalid JSON at line {line}',
  nonFiniteNumber: 'line {line} has NaN or Infinity, which JSON does not allow. Enter a number, or remove the setting',
  noBreakSpace:
    'line {line} has a no-break space (U+00A0), which JSON does not allow. Replace it with an ordinary space',
  invalidUnicodeEscape: 'the file contains an invalid Unicode escape. An escape must have four hexadecimal digits',
  alreadySaved: 'already saved as {name}',
  notMarkedAsProduction:
    'the saved connection is not marked as production, although the file marks it as production. Edit the connection to change its environment',
  invalidEntry: 'the connection entry is invalid',
  invalidSetting: 'the setting {name} is missing or invalid',
  invalidChoice: 'the setting {name} must be one of: {choices}',
  unknownSetting: 'the unknown setting {name} was ignored',
  conflictingSettings:
    'a connection cannot use both SASL and Kerberos, or more than one of SSH, Kubernetes and a proxy',
  unsupportedScheme:
    'the {scheme} credentials were skipped because servers do not accept this scheme for authentication',
  incompleteCredentials: 'credentials that are not in the format digest:user:password were skipped',
  noSshHost: 'the SSH tunnel has no host',
  sshKeyNotImported:
    'the SSH key {file} was not imported. Add it to ~/.ssh/config as IdentityFile, or to your SSH agent',
  encryptionManager: "Zooscope cannot run ZooInspector's encryption manager, so znode data is shown without decryption",
  unresolvedServers:
    'this file does not contain the actual value of the connection string. Run "env" in the ZooNavigator container and import the output',
  jaasNotImported:
    'the credentials are in a jaas.conf file and were not imported. Edit the connection and paste that file into the connection string field',
  checkTlsPaths: "the TLS file paths come from ZooNavigator's environment. Check that they are valid on this computer",
});
