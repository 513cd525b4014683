/** Defines how a host lists the backends of its features. */

import type { Logger } from '#core/base/logger.ts';
import type { BackendFeature } from '../service/feature.ts';
import type { AppRuntimeInfo } from '../../shared/service/ports.ts';
import type { AppFilePaths } from '../../shared/node/app-files.ts';

/** The information about the host that a feature needs to create its Node.js adapters. */
export interface FeatureHostContext {
  readonly host: AppRuntimeInfo['host'];
  readonly files: AppFilePaths;
  readonly dataDirectory: string;
  readonly exportFolder: string;
  readonly logger: Logger;
  /** The environment variables that make `process.execPath` run as plain Node. */
  readonly serverEnv?: Readonly<Record<string, string>>;
}

export type BackendFeatureFactory = (context: FeatureHostContext) => BackendFeature | BackendFeature[];

export interface NodeFeature {
  /**
   * When the feature is loaded.
   * - `start`: with the app.
   * - `background`: before the first call that could open, read or change anything. This is for a feature that adds
   *   hooks, listens to events, or provides services or error codes to others.
   * - `call`: before the first of its own calls, and after the background features.
   */
  readonly when: 'start' | 'background' | 'call';
  /** Imports the feature's node/register.ts, or its service/register.ts if it needs no ports of its own. */
  readonly load: () => Promise<{ readonly createBackend: BackendFeatureFactory }>;
}

/** The features by the prefix of their calls, in the order of their activation. */
export type NodeFeatures = Readonly<Record<string, NodeFeature>>;
