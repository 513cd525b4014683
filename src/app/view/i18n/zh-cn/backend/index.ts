/** Registers the Chinese translations of the catalogs in `src/core/messages`. */

import { registerBackendTranslations } from '../../backend-messages.ts';
import { client } from './client.ts';
import { feed } from './feed.ts';
import { file } from './files.ts';
import { network } from './network.ts';
import { serverError } from './server-errors.ts';
import { service } from './service.ts';
import { syntax } from './syntax.ts';

registerBackendTranslations(network, feed, service, file, syntax, client, serverError);
