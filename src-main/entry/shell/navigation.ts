import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { withoutAttachments } from '../../../src-shared/basics/mail-address.ts'
import { freshPage, noteHash, noteInHash } from '../../../src-shared/ipc/note-address.ts'
import { windowOrigin } from './channels.ts'

/** The URL that opens this note; with null, the page restores its last note. */
export function addressOf(note: NoteId | null, offset?: number): string {
  return `${windowOrigin}/${noteHash(note, offset)}`
}

export const quickNoteAddress = `${windowOrigin}/${freshPage}`
export const lockAddress = `${windowOrigin}/lock.html`

/** The note that a window with this address shows; null: none. */
export function noteAt(address: string): NoteId | null {
  return noteInHash(URL.parse(address)?.hash ?? '')
}

/** Only the main frame of the app's own page may make IPC calls (Electron's security checklist, 17). */
export function isAppFrame(frame: Pick<Electron.WebFrameMain, 'url' | 'parent'> | null): boolean {
  if (frame === null || frame.parent !== null) return false
  const url = URL.parse(frame.url)
  return url !== null && originOf(url) === windowOrigin
}

/** A window may never navigate away from the app's page. */
export function mayNavigate(to: string): boolean {
  const url = URL.parse(to)
  return url !== null && originOf(url) === windowOrigin && url.pathname === '/'
}

const outsideSchemes: readonly string[] = ['https:', 'http:', 'mailto:']

/** The address to hand to the system's browser, or null: never a file, a share, or a scheme that starts a program. */
export function outsideAddress(text: unknown): string | null {
  if (typeof text !== 'string' || text.length > 8_192) return null
  const url = URL.parse(text)
  if (url === null || !outsideSchemes.includes(url.protocol)) return null
  const isSuspect = url.hostname === '' || url.username !== '' || url.password !== ''
  if (url.protocol !== 'mailto:' && isSuspect) return null
  return withoutAttachments(url.href)
}

/** Maps an app URL to a file of the built renderer. Null for other URLs and for paths that could leave the folder. */
export function assetName(address: string): string | null {
  const url = URL.parse(address)
  if (url === null || originOf(url) !== windowOrigin) return null
  const name = url.pathname === '/' ? 'index.html' : url.pathname.slice(1)
  return /^(?:[A-Za-z0-9_-]+\/)*[A-Za-z0-9_-]+(?:\.[A-Za-z0-9_-]+)+$/.test(name) ? name : null
}

/** `URL.origin` is "null" for custom schemes. */
function originOf(url: URL): string {
  return `${url.protocol}//${url.host}`
}
