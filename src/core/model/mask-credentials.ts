/** Keeps passwords out of messages that quote an argument. */

/**
 * Masks everything after the user name in `digest:user:password` or `username_password:user:password:perms`. The
 * permissions are masked too, because in a malformed argument they cannot be distinguished from the password.
 */
export function maskCredentials(argument: string): string {
  return argument.replace(/((?:username[_-]?password|digest|auth):[^:]*:)[^]+/i, '$1***');
}

/** Masks the value of an unknown `--option=value`, which may be a misspelled option for a password. */
export function maskUnknownOption(option: string): string {
  return maskCredentials(option.replace(/=[^]+/, '=***'));
}
