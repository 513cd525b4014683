/** The entry of the page. */

import { openLink } from '../../app/view/api/open-link.ts';
import { startView } from '../../app/view/start-view.ts';
import './features.ts';

const element = document.querySelector('#app');
if (element !== null) {
  void openLink().then((link) => (link === null ? undefined : startView(link, element)));
}
