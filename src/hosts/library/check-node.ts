/** Stops the import of `zooscope/client` on an old Node, before another module fails with an obscure error. */

import { hasRequiredBuiltIns } from '../../core/base/built-ins.ts';

// A ZooError would need other modules, so this throws the type that the missing built-in would.
if (!hasRequiredBuiltIns())
  throw new TypeError(
    `zooscope/client requires Node 26 or later, but this is Node ${process.versions.node}. Upgrade Node.`,
  );
