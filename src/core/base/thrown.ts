/** What can be told of anything that was thrown. */

/** Its message; of what is no error, its text. */
export const errorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The system's code of an error, such as ENOENT; empty where there is none. */
export function systemCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/** A full disk, a directory that may not be written: no bug, and its message is one line. */
export function isSystemError(error: unknown): error is Error {
  return error instanceof Error && 'syscall' in error;
}
