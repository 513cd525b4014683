/** Saves znode values to local files. */

import { UsageError } from '../../../core/model/errors.ts';
import { createCommandError } from './console-error.ts';
import type { CommandInvocation } from './invocation.ts';

/**
 * Writes a value to a file. An invalid file name is a usage error, but a full or failing disk is reported as a failed
 * command.
 */
export async function saveValueToFile(call: CommandInvocation, file: string, data: Uint8Array): Promise<void> {
  try {
    await call.host.machine.writeFile(file, data);
  } catch (error) {
    const isDiskFailure = error instanceof UsageError && /\((?:ENOSPC|EDQUOT|EFBIG|EIO)\)$/.test(error.message);
    throw isDiskFailure ? createCommandError('fileFailed', { message: error.message }) : error;
  }
}
