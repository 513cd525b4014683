/** Only the desktop packages install this module. The `AutoUpdater` interface declares the parts that the app uses. */
declare module 'electron-updater';
