/** The inputs of a redaction, for callers that must not load its parsers yet. */

import type { CancelSignal } from '../../base/signal.ts';
import type { HazardKind } from '../../model/hazards.ts';
import type { NodeKind } from '../record.ts';

/** What a redacted export needs to know besides the masks. */
export interface RedactionRules {
  /** Whether the whole value at an absolute path is a secret of some product, although its name does not say so. */
  readonly isSecretZnode: (path: string) => boolean;
}

/** A written znode, with its redacted relative path. It has no warnings if it is unchanged. */
export interface RedactedZnode {
  readonly path: string;
  readonly kind: NodeKind;
  readonly dataLength: number;
  readonly warnings: HazardKind[];
}

export interface ExportRedactionDeps extends RedactionRules {
  /** The chroot of the exported connection, whose name may be the only sign of a secret. */
  readonly chroot: string;
  readonly signal: CancelSignal;
  readonly report: { warn(kind: HazardKind, path: string): void };
  readonly onNode?: (znode: RedactedZnode) => void;
}
