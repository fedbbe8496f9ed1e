import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { net, protocol, type Session, session } from 'electron'
import type { FileApi } from '../../features/files/file-api.ts'
import { parseProxyList } from '../../features/files/web/proxy.ts'
import { pageResponse, workerHeaders } from '../serve/assets.ts'
import { serveInlineFile } from '../serve/file-response.ts'
import { fileScheme, windowOrigin, windowScheme } from './channels.ts'
import { assetName } from './navigation.ts'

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

/** Installs the scheme handlers and denies all permissions except `permitted`. Call after the app is ready. */
export function prepareSession(assets: string, files: FileApi): void {
  protocol.handle(fileScheme, async (request) => {
    const response = await serveInlineFile(files, request)
    // So that a page of ours can copy a picture.
    response.headers.set('access-control-allow-origin', windowOrigin)
    return response
  })
  protocol.handle(windowScheme, async (request) => {
    const name = assetName(request.url)
    if (name === null) return new Response('nothing here', { status: 404 })
    if (name === 'index.html')
      return pageResponse(readFileSync(join(assets, name), 'utf8'), "'none'", `${fileScheme}:`)
    const response = await net.fetch(pathToFileURL(join(assets, name)).href)
    const policy = workerHeaders(name)
    if (Object.keys(policy).length === 0) return response
    return new Response(response.body, {
      headers: { 'content-type': 'text/javascript', ...policy },
    })
  })
  const pages = session.defaultSession
  pages.setPermissionRequestHandler((_contents, permission, decide, { requestingUrl }) =>
    decide(permitted.includes(permission) && requestingUrl.startsWith(`${windowOrigin}/`)),
  )
  pages.setPermissionCheckHandler(
    (_contents, permission, origin) =>
      permitted.includes(permission) && origin.replace(/\/$/, '') === windowOrigin,
  )
  pages.setDevicePermissionHandler(() => false)
  files.setProxyResolver(async (url) => parseProxyList(await pages.resolveProxy(url)))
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
  const pages = session.defaultSession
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
export async function forgetPages(pages: Session = session.defaultSession): Promise<void> {
  await pages.clearStorageData()
  await pages.clearCache()
  for (const word of await pages.listWordsInSpellCheckerDictionary()) {
    pages.removeWordFromSpellCheckerDictionary(word)
  }
}
