import { app, BrowserWindow } from 'electron'
import { currentLocale } from '../../../src-shared/i18n/translate.ts'
import { appId, pageFacts } from './channels.ts'
import { systemTimeLocale } from './language.ts'
import { lockAddress, mayNavigate } from './navigation.ts'
import { pageSession, storagePlace } from './page-session.ts'
import { focusWhenRestored } from './window-focus.ts'

/** A window for the app's page. */
export function createWindow(options: Electron.BrowserWindowConstructorOptions): BrowserWindow {
  const webPreferences = { ...options.webPreferences, session: pageSession() }
  const window = withWindowClass({ ...options, webPreferences })
  fence(window)
  focusWhenRestored(window)
  return window
}

/** It is read once: with another query, opening a note would load the page again. */
let region: string | undefined

/** The address with its `pageFacts`. */
export function withFacts(address: string): string {
  const url = new URL(address)
  region ??= systemTimeLocale()
  url.searchParams.set(pageFacts.region, region)
  if (address === lockAddress) url.searchParams.set(pageFacts.locale, currentLocale())
  else if (storagePlace() !== 'profile') url.searchParams.set(pageFacts.keptStorage, '')
  return url.href
}

/**
 * On Linux a window's class must be the `StartupWMClass` of the menu entry. Newer versions of Electron take it from the entry's
 * name, older ones from the app's name at this moment. That name also selects the keyring's item, so it is put back.
 */
function withWindowClass(options: Electron.BrowserWindowConstructorOptions): BrowserWindow {
  if (process.platform !== 'linux') return new BrowserWindow(options)
  const name = app.getName()
  app.setName(appId)
  try {
    return new BrowserWindow(options)
  } finally {
    app.setName(name)
  }
}

/** Blocks navigation, new windows and webviews (Electron's security checklist, 12-14). */
function fence({ webContents }: BrowserWindow): void {
  webContents.on('will-navigate', (event) => {
    if (!mayNavigate(event.url)) event.preventDefault()
  })
  webContents.on('will-redirect', (event) => event.preventDefault())
  webContents.on('will-attach-webview', (event) => event.preventDefault())
  webContents.setWindowOpenHandler(() => ({ action: 'deny' }))
}
