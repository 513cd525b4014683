/**
 * GTK 3 probes OpenGL at start-up, unless an earlier program has stored the result on the X server. The probe loads the
 * graphics driver into the main process, which takes 15 MB with Mesa. Zooscope uses GTK only for menus and dialogs,
 * which do not need OpenGL.
 */

/**
 * Turns off GTK's OpenGL support, unless the user has set GDK_GL. Call this before Electron is ready.
 *
 * @returns A function that restores the environment once GTK has started, so that other programs do not inherit it.
 */
export function disableGtkOpenGl(platform: string, env: Record<string, string | undefined>): () => void {
  if (platform !== 'linux' || env['GDK_GL'] !== undefined) return () => undefined;
  env['GDK_GL'] = 'disable';
  return () => void delete env['GDK_GL'];
}
