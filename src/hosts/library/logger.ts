/** Emits a process warning for errors that no promise can report, such as a watcher that throws. */

import { inspect } from 'node:util';
import type { Logger } from '../../core/base/logger.ts';

export const processWarningLogger: Logger = {
  log(level, message, { error } = {}) {
    if (level !== 'warn' && level !== 'error') return;
    process.emitWarning(message, {
      type: 'ZooscopeWarning',
      detail: typeof error === 'string' ? error : inspect(error),
    });
  },
};
