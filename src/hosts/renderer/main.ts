/** The entry point of the renderer. */

// The features come first, so that their styles precede the theme's, as those of the app's components do.
import './features.ts';
import { openHostLink } from '../../app/view/api/open-link.ts';
import { startUi } from '../../app/view/start-view.ts';

const element = document.querySelector('#app');
if (element !== null) {
  void openHostLink().then((link) => (link === null ? undefined : startUi(link, element)));
}
