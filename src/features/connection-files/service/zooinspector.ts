/**
 * Reads ZooInspector's defaultConnectionSettings.cfg, a Java properties file (ZooInspectorManagerImpl, in Apache's
 * version and in zzhang5's fork).
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { connectionFileMessages } from '../core/messages.ts';
import { parseJavaProperties } from '#server/config/java-properties.ts';
import {
  parseImportedAuth,
  createBadConnectionFileError,
  clampImportedTimeouts,
  type ImportedConnection,
} from './import-helpers.ts';

export const isZooInspectorFile = (text: string): boolean => /^[ \t]*hosts[ \t]*[=:]/m.test(text);

/**
 * @returns null if the file is not in ZooInspector's format.
 * @throws UsageError BadConnectionFile if it contains an invalid Unicode escape.
 */
export function readZooInspectorConnections(text: string): ImportedConnection[] | null {
  if (!isZooInspectorFile(text)) return null;
  const properties = parsePropertiesSafely(text);
  const value = (name: string): string => properties.get(name)?.trim() ?? '';
  const notes: KeyedMessage[] = [];
  const auth =
    value('authData') === '' ? [] : parseImportedAuth(value('authScheme'), properties.get('authData') ?? '', notes);
  if (!/^$|\.BasicDataEncryptionManager$/.test(value('encryptionManager')))
    notes.push(connectionFileMessages.encryptionManager());
  // zzhang5's fork of ZooInspector stores its last ten connect strings, separated by spaces.
  const ensembles = value('hosts')
    .replace(/\s#.*|["']/g, '')
    .split(',')
    .map((part) => part.trim())
    .join(',')
    .split(/\s+/)
    .filter((each) => each !== '');
  return ensembles.map((connectString) => ({
    name: '',
    settings: { connectString, auth, ...clampImportedTimeouts(value('timeout'), null) },
    notes,
  }));
}

function parsePropertiesSafely(text: string): Map<string, string> {
  try {
    return parseJavaProperties(text);
  } catch {
    // Do not pass on the parser's message, because it quotes the line, which may contain a password.
    throw createBadConnectionFileError(connectionFileMessages.invalidUnicodeEscape());
  }
}
