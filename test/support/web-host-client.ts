import { createBackendApiClient } from '#app/shared/view/api/api-client.ts';
import { createWebSocketLink } from '#app/shared/view/api/websocket-link.ts';
import { createWebSocketLinkOptions, logInToWebHost } from './web-page.ts';

/**
 * Logs in to a web host, and returns the client with which a page calls the backend.
 *
 * @param url The URL that `serve` has printed.
 */
export async function connectToWebHost(url: string): Promise<ReturnType<typeof createBackendApiClient>> {
  const page = await logInToWebHost(url);
  return createBackendApiClient(createWebSocketLink(createWebSocketLinkOptions(url, () => page)));
}
