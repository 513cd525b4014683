/**
 * Collects notices for the user that do not belong to any call. The latest 100 are retained for renderers that connect
 * later.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { Logger } from '../../../core/base/logger.ts';
import type { Random } from '../../../core/base/random.ts';
import type { Notice } from '../../contract/app.ts';
import type { Tell } from '../context.ts';
import { newId } from '../util/ids.ts';

const NOTICES_MAX = 100;

export interface Notices {
  /** @param message One or more complete English sentences. */
  add(level: Notice['level'], code: string, message: string): void;
  list(): Notice[];
}

/** Creates the notice service. Notices are held in memory only. */
export function createNotices(clock: Clock, random: Random, logger: Logger, tell: Tell): Notices {
  let notices: Notice[] = [];
  return {
    add(level, code, message) {
      const notice: Notice = { id: newId(random), atMs: clock.wallMs(), level, code, message };
      notices = [...notices, notice].slice(-NOTICES_MAX);
      logger.log(level === 'warning' ? 'warn' : level, message, { code });
      tell('app.notice', notice);
    },
    list: () => notices,
  };
}
