/** Utility functions that extract information from a thrown value of unknown type. */

/** Returns the message of an Error, or the string form of any other value. */
export const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Returns the error's system code, such as ENOENT, or an empty string if it has none. */
export function getSystemErrorCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/**
 * Returns whether the error comes from a failed system call, for example because the disk is full. Such an error is not
 * a bug, and its message is a single line.
 */
export function isSystemError(error: unknown): error is Error {
  return error instanceof Error && 'syscall' in error;
}
