/** The entry point of the renderer. */

import './check-browser.ts';
// Import the features next, so that their styles load before the theme's styles.
import './features.ts';
import './languages.ts';
import { openLinkToBackendHost } from '../../app/shared/view/api/open-link.ts';
import { startUi } from '../../app/window/view/start-view.ts';

const element = document.querySelector('#app');
if (element !== null) {
  void openLinkToBackendHost().then((link) => (link === null ? undefined : startUi(link, element)));
}
