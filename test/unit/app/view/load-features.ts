/**
 * Import this file in a test that needs what the features register: their views, commands, slots or messages. Test
 * files share processes, so a test that omits the import may pass or fail depending on which files ran before it.
 */

import '../../../../src/app/view/register.ts';
import '../../../../src/hosts/renderer/features.ts';
