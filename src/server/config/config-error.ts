/** The error for an invalid server configuration. Its message is one readable line that names the key and the value. */

import { UsageError } from '../../core/model/errors.ts';

export class ConfigError extends UsageError {
  constructor(message: string) {
    super('Config', message);
  }
}
