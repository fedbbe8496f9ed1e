import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ProtocolResponse, protocol, type Session } from 'electron'
import { assetType, pageOf, workerHeaders } from '../serve/assets.ts'
import { fileScheme, windowOrigin, windowScheme } from './channels.ts'
import type { FileServer } from './file-server.ts'
import { assetName } from './navigation.ts'
import { pageSession } from './page-session.ts'

/** Gives the custom schemes the privileges of web schemes. Must be called before the app is ready. */
export function registerScheme(): void {
  // Without `codeCache`, Chromium compiles the window's scripts anew at every start.
  const privileges = { standard: true, secure: true, supportFetchAPI: true, codeCache: true }
  const filePrivileges = { standard: true, secure: true, stream: true, corsEnabled: true }
  protocol.registerSchemesAsPrivileged([
    { scheme: windowScheme, privileges },
    // Videos are streamed.
    { scheme: fileScheme, privileges: filePrivileges },
  ])
}

/**
 * Installs the scheme handlers and denies all permissions except `permitted`. Call after the app is ready. Returns a way to wait until
 * the next script has been served.
 */
export function prepareSession(assets: string, serveFile: FileServer): () => Promise<void> {
  const pages = pageSession()
  const waiting: (() => void)[] = []
  pages.protocol.handle(fileScheme, serveFile)
  // `protocol.handle` would load Node's `fetch` and stream each file through it, which delays the first screen.
  pages.protocol.registerBufferProtocol(windowScheme, ({ url }, respond) => {
    respond(assetResponse(assets, url))
    if (url.endsWith('.js')) for (const resolve of waiting.splice(0)) resolve()
  })
  pages.setPermissionRequestHandler((_contents, permission, decide, { requestingUrl }) =>
    decide(permitted.includes(permission) && requestingUrl.startsWith(`${windowOrigin}/`)),
  )
  pages.setPermissionCheckHandler(
    (_contents, permission, origin) =>
      permitted.includes(permission) && origin.replace(/\/$/, '') === windowOrigin,
  )
  pages.setDevicePermissionHandler(() => false)
  return () => new Promise((resolve) => waiting.push(resolve))
}

const notFound: ProtocolResponse = {
  statusCode: 404,
  mimeType: 'text/plain',
  data: Buffer.from('nothing here'),
}

function assetResponse(assets: string, url: string): ProtocolResponse {
  const name = assetName(url)
  const type = assetType(name ?? '')
  if (name === null || type === undefined || !existsSync(join(assets, name))) return notFound
  const data = readFileSync(join(assets, name))
  if (!name.endsWith('.html'))
    return { data, headers: { 'content-type': type, ...workerHeaders(name) } }
  const { body, headers } = pageOf(data.toString('utf8'), "'none'", `${fileScheme}:`)
  return { data: Buffer.from(body), headers }
}

/** For `navigator.clipboard.writeText`, and for a video's full-screen button. */
const permitted: readonly string[] = ['clipboard-sanitized-write', 'fullscreen']

/** Where Chromium fetches its dictionaries from, one file for each language. */
const dictionaries = 'https://redirector.gvt1.com/edgedl/chrome/dict/'
/** Never resolves (RFC 6761). Electron downloads dictionaries even with spell checking off (electron/electron#22995). */
const noDictionaries = 'https://dictionaries.invalid/'

/** macOS has its own spell checker. Elsewhere no dictionary is downloaded until the user agrees. */
export function checkSpelling(platform: string, isEnabled: boolean): void {
  if (platform === 'darwin') return
  const pages = pageSession()
  pages.setSpellCheckerDictionaryDownloadURL(isEnabled ? dictionaries : noDictionaries)
  if (isEnabled) {
    // Chromium loads dictionaries when the list of languages changes, not when checking is enabled.
    const languages = pages.getSpellCheckerLanguages()
    pages.setSpellCheckerLanguages([])
    pages.setSpellCheckerLanguages(languages)
  }
  pages.setSpellCheckerEnabled(isEnabled)
}

/** Clears the windows' storage and cache, and the words that the user added to the spell checker. */
export async function forgetPages(pages: Session = pageSession()): Promise<void> {
  await pages.clearStorageData()
  await pages.clearCache()
  for (const word of await pages.listWordsInSpellCheckerDictionary()) {
    pages.removeWordFromSpellCheckerDictionary(word)
  }
}
