/**
 * Registers the views, commands, slots and messages of all features. Import this file in every test that needs them.
 * Test files share processes, so without the import a test's result may depend on which files ran before it.
 */

import '#app/window/view/register.ts';
import '#hosts/renderer/features.ts';
