/** Masks the passwords in the names of an access report's znodes, such as Dubbo's URLs, before the report is shared. */

import { maskZnodeNames } from '#core/values/readable-names.ts';
import type { AccessReport } from '../contract/access-report.ts';

const maskPath = (_key: string, value: unknown): unknown =>
  typeof value === 'string' && value.startsWith('/') ? maskZnodeNames(value) : value;

export const maskReportPaths = (report: AccessReport): AccessReport =>
  JSON.parse(JSON.stringify(report), maskPath) as AccessReport;
