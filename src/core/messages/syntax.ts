/** Messages about invalid znode paths and connection strings. */

import { defineMessages } from '../base/keyed-message.ts';

export const syntaxMessages = defineMessages('syntax', {
  pathEmpty: 'a path cannot be empty',
  pathNoSlash: 'a path must begin with /',
  pathSlashAtEnd: 'a path must not end with /',
  pathEmptyName: 'a path must not contain an empty name (//)',
  pathDots: "a path must not contain the relative name '{name}'",
  pathCharacter: 'a path must not contain the character {character} (at index {index})',
  noServer: 'the connection string must contain at least one server (host:port)',
  tooLong: 'the connection string has {length} characters, which exceeds the limit of {max}',
  url: "expected a connection string (host:port,host:port/chroot), not a URL. Try '{suggestion}'",
  credentials:
    'a connection string cannot contain a user name or password. Remove everything up to and including the @, and provide the credentials separately',
  hostWithSpace: "'{entry}' is not a valid host name. Separate servers with commas, and put a colon before each port",
  host: "'{entry}' is not a valid host name",
  port: "invalid port in '{entry}'. The port must be a number from 1 to 65535",
  brackets: "invalid address '{entry}'. Enclose an IPv6 address in brackets, as in [::1]:2181",
  chroot: "invalid chroot '{entry}': {cause}",
  serverAfterChroot: "'{entry}' comes after the chroot. List all servers first, then add the chroot once at the end",
});
