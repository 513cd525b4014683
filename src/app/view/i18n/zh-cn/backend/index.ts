/** Registers the Chinese translations of the catalogs in `src/core/messages`. */

import { registerBackendTranslations } from '../../backend-messages.ts';
import { network } from './network.ts';

registerBackendTranslations(network);
