/**
 * The window's two transports to its device, for the desktop app and for a browser. They share a file so that their APIs stay equal.
 * Only a phone loads the third, phone-bridge.ts.
 */

import type { NoteId } from '../../src-shared/basics/ids.ts'
import { fail, type Outcome } from '../../src-shared/basics/outcome.ts'
import { portableFileName } from '../../src-shared/files/choosing.ts'
import { mayBeOpened, mediaKindOf } from '../../src-shared/files/media.ts'
import type { PaperSize } from '../../src-shared/files/paper-size.ts'
import { type CallError, errorText } from '../../src-shared/i18n/fields.ts'
import { setSystemRegion } from '../../src-shared/i18n/region.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Bridge } from '../../src-shared/ipc/calls.ts'
import type { DesktopCollections } from '../../src-shared/ipc/collections.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import type {
  DesktopBridge,
  DesktopMenus,
  DesktopPreferences,
  DesktopReminders,
  DocumentEnding,
  OutsideFile,
  PickRequest,
  Printed,
  SavedPlace,
  Unconfirmed,
} from '../../src-shared/ipc/desktop.ts'
import type { FileInfo } from '../../src-shared/ipc/files.ts'
import { noteHash } from '../../src-shared/ipc/note-address.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { followLock, type LockableTransport } from './device-lock.ts'
import { entriesOf, locateOnDesktop, type PickedEntry, pickOnDesktop } from './picked-files.ts'
import { startHeartbeat } from './process-check.ts'
import { shareEvents } from './shared-events.ts'
import {
  type Connection,
  LostConnection,
  type SocketLike,
  socketBridge,
  unlessLost,
} from './socket-bridge.ts'
import { consumeToken, originIn, saveToken, tokenIn } from './tab-token.ts'
import type { Bytes } from './upload.ts'

export { type Connection, LostConnection, unlessLost } from './socket-bridge.ts'

/** Where the window runs. A phone has the engine in a worker of its own; see ../phone/README.md. */
export type Shell = 'desktop' | 'browser' | 'phone'

/** The device API, plus the operations that differ between the desktop app and a browser. */
export interface WindowBridge extends Bridge {
  readonly shell: Shell
  /** Null in a browser. */
  readonly desktop: DesktopPreferences | null
  /** Null in a browser. */
  readonly menus: DesktopMenus | null
  /** Only the desktop app has them. */
  readonly reminders?: DesktopReminders
  readonly collections?: DesktopCollections
  readonly connection: Readable<Connection>
  /** A phone has no lock. */
  readonly lock?: LockableTransport['lock']
  retryNow(): void
  /** Accepts a pasted address or token. Returns an error message, or null on success. */
  unlock(pasted: string): string | null
  /** Exports these notes (null: all) as a zip of Markdown: through a save dialog on the desktop, as a download in a browser. */
  exportNotes(ids: readonly NoteId[] | null, title?: string): Promise<Exported>
  /** URL prefix of pictures, audio and video; see `serveInlineFile` in src-main/entry/serve. */
  readonly filesAt: string
  /** Saves a copy: through a save dialog on the desktop, as a download in a browser. */
  saveFile(file: OutsideFile): Promise<Exported>
  /** The bytes of an attached file; null if this device does not have them. */
  readFile(hash: string): Promise<Uint8Array<ArrayBuffer> | null>
  /** Saves a file that the window has made, and names it by the title. */
  saveDocument(title: string, ending: DocumentEnding, content: Blob): Promise<Exported>
  /** Saves what the window would print. Null in a browser, whose print dialog does that. */
  readonly savePdf: ((title: string, paper: PaperSize) => Promise<Exported>) | null
  /** Opens the file that one of these two has just saved, or its folder. Null in a browser, whose downloads offer that. */
  readonly showSaved: ((where: SavedPlace) => Promise<ErrorMessage>) | null
  /** Shows the mirror folder that an erasure leaves. Only the desktop app can. */
  showLeftMirror?(): void
  /** Null in a browser, where the page prints itself. */
  readonly print: ((title: string, paper?: PaperSize) => Promise<Printed>) | null
  /** Shows a folder dialog. Null in a browser, which cannot name a folder of the device. */
  readonly chooseFolder: (() => Promise<string | null>) | null
  /** Shows the system's dialog, and resolves to null if it is canceled. Null in a browser; see `FilePicker`. */
  readonly pickFiles: ((request: PickRequest) => Promise<readonly PickedEntry[] | null>) | null
  /** The one listener gets the files that the user opens with the desktop app, and that are no notes yet. */
  onGivenFiles?(listener: (files: readonly PickedEntry[]) => void): void
  /** The full path of a note or a backup's manifest that was picked or dropped. Only the desktop app knows it. */
  locate?(file: Bytes): string | undefined
  /** Whether `openFile` supports the file: a browser opens PDFs, raster pictures, sound and film. */
  opensFile(file: FileInfo): boolean
  /** Opens the file in another program or a new tab. */
  openFile(file: OutsideFile): Promise<ErrorMessage>
  openLink(address: URL): void
  /** Opens the note in a separate window or tab. */
  openNote(id: NoteId): void
  /** Sets the theme of the native window frame and menus. */
  setTheme(theme: 'system' | 'light' | 'dark'): void
  onCommand(listener: (command: CommandId) => void): () => void
  /** The desktop shell shows a window once its page says that it takes keys. */
  ready(): void
  /** Closes the desktop's quick note. */
  dismiss(): void
  /** The desktop shell calls the listener to flush edits before the window closes. A browser never calls it. */
  onLeaving(listener: () => Promise<Unconfirmed>): () => void
}

export const [useBridge, provideBridge] = createService<WindowBridge>()

export type Exported =
  | { readonly kind: 'saved'; readonly name: string }
  /** The browser is downloading it, and shows how that ends. */
  | { readonly kind: 'begun'; readonly name: string }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'failed'; readonly message: string }

declare global {
  interface Window {
    readonly quire?: DesktopBridge
  }
}

export function openBridge(): WindowBridge {
  return window.quire === undefined ? browserBridge() : desktopBridge(window.quire)
}

function desktopBridge(desktop: DesktopBridge): WindowBridge {
  setSystemRegion(desktop.region)
  const connection = createStore<Connection>({ kind: 'open', visit: 1 })
  let connections = 1
  startHeartbeat({
    ping: async () => desktop.ping?.().catch(() => null), // an error also proves that it is alive
    after,
    now: () => performance.now(),
    silent: () => connection.set({ kind: 'lost', attempt: 1 }),
    back: () => {
      connections += 1
      connection.set({ kind: 'open', visit: connections })
    },
  })
  return {
    shell: 'desktop',
    desktop: desktop.preferences,
    menus: desktop.menus,
    reminders: desktop.reminders,
    collections: desktop.collections,
    ...followLock({
      connection,
      call: (name, request) => desktop.call(name, request),
      subscribe: shareEvents(desktop),
    }),
    retryNow: () => {},
    unlock: () => null,
    exportNotes: async (ids, title) => toExported(await desktop.export(ids, title)),
    filesAt: desktop.filesAt,
    saveFile: async (file) => toExported(await desktop.saveFile(file)),
    readFile: (hash) => desktop.readFile(hash),
    saveDocument: async (title, ending, content) =>
      toExported(
        await desktop.saveDocument(title, ending, new Uint8Array(await content.arrayBuffer())),
      ),
    savePdf: async (title, paper) => toExported(await desktop.savePdf(title, paper)),
    showSaved: (where) => errorMessageOf(desktop.showSaved(where)),
    showLeftMirror: () => void desktop.showLeftMirror(),
    print: (title, paper) => desktop.print(title, paper),
    chooseFolder: () => desktop.chooseFolder(),
    pickFiles: (request) => pickOnDesktop(desktop, request),
    onGivenFiles: (listener) =>
      desktop.onGivenFiles?.((files) => listener(entriesOf(desktop, files))),
    locate: (file) => locateOnDesktop(desktop, file),
    opensFile: ({ path }) => mayBeOpened(path),
    openFile: (file) => errorMessageOf(desktop.openFile(file)),
    openLink: (address) => {
      if (desktop.openLink === undefined) openOutside(address)
      else void desktop.openLink(address.href)
    },
    openNote: (id) => void desktop.openNote?.(id),
    setTheme: (theme) => void desktop.choose?.(theme),
    onCommand: (listener) => desktop.onCommand?.(listener) ?? (() => {}),
    ready: () => void desktop.ready?.(),
    dismiss: () => void desktop.dismiss?.(),
    onLeaving: (listener) => desktop.onLeaving?.(listener) ?? (() => {}),
  }
}

function toExported(saved: Outcome<string | null, CallError>): Exported {
  if (!saved.ok) return { kind: 'failed', message: errorText(saved.error) }
  return saved.value === null ? { kind: 'cancelled' } : { kind: 'saved', name: saved.value }
}

function browserBridge(): WindowBridge {
  let token = consumeToken()
  const filesKey = crypto.getRandomValues(new Uint8Array(16)).toHex()
  const filesAt = `/files/${filesKey}/`
  const bridge = socketBridge(token, {
    connect: (given) => openSocket(given, filesKey),
    acceptsToken,
    after,
    now: () => performance.now(),
    random: () => Math.random(),
  })
  const unlock = (pasted: string): string | null => {
    const found = tokenIn(pasted)
    if (found === null)
      return t('That link is incomplete. Paste all of it, including the part after “#token=”.')
    const origin = originIn(pasted)
    if (origin !== null && origin !== location.origin) {
      return t(
        'That link is for a different address. Open it in a new tab; what you wrote stays in this one.',
      )
    }
    token = found
    saveToken(found)
    bridge.unlock(found)
    return null
  }
  // Opening a newly printed address in this tab changes only the fragment, so the page does not reload.
  addEventListener('hashchange', () => {
    const found = consumeToken()
    if (found !== null && found !== token) unlock(found)
  })
  addEventListener('online', () => bridge.retryNow())
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') bridge.retryNow()
  })
  return {
    shell: 'browser',
    desktop: null,
    menus: null,
    ...followLock(bridge),
    retryNow: () => bridge.retryNow(),
    unlock,
    exportNotes: (ids) => download(token, ids),
    filesAt,
    saveFile: async ({ hash, name }) => {
      if (bridge.connection.get().kind !== 'open')
        return { kind: 'failed', message: notRespondingMessage }
      startDownload(filesAt + hash, name)
      return { kind: 'saved', name }
    },
    readFile: async (hash) => {
      const response = await fetch(filesAt + hash)
      return response.ok ? new Uint8Array(await response.arrayBuffer()) : null
    },
    saveDocument: async (title, ending, content) =>
      saveBlob(content, portableFileName(`${title}.${ending}`)),
    savePdf: null,
    showSaved: null,
    print: null,
    chooseFolder: null,
    pickFiles: null,
    opensFile: ({ type }) =>
      type === 'application/pdf' || (mediaKindOf(type) !== null && type !== 'image/svg+xml'),
    openFile: async ({ hash }) => {
      window.open(filesAt + hash, '_blank', 'noopener')
      return null
    },
    openLink: openOutside,
    // No `noopener`: the new tab must inherit the token in sessionStorage.
    openNote: (id) => void window.open(`${location.pathname}${noteHash(id)}`, '_blank'),
    setTheme: () => {},
    onCommand: () => () => {},
    ready: () => {},
    dismiss: () => {},
    onLeaving: () => () => {},
  }
}

/** Returns a function that cancels the timer. */
export function after(ms: number, call: () => void): () => void {
  const timer = setTimeout(call, ms)
  return () => clearTimeout(timer)
}

function openSocket(token: string, filesKey: string): SocketLike {
  const scheme = location.protocol === 'https:' ? 'wss' : 'ws'
  const socket = new WebSocket(`${scheme}://${location.host}/v1/window`, [
    'quire.window.v1',
    `quire.token.${token}`,
    `quire.files.${filesKey}`,
  ])
  return socket as unknown as SocketLike // its handlers take an event where ours take none
}

async function acceptsToken(token: string): Promise<'yes' | 'no' | 'silent'> {
  try {
    const response = await fetch('/v1/status', { headers: bearer(token) })
    return response.status === 401 ? 'no' : 'yes'
  } catch {
    return 'silent' // the server is unreachable; the caller retries with back-off
  }
}

async function download(token: string | null, ids: readonly NoteId[] | null): Promise<Exported> {
  try {
    const response = await fetch('/v1/downloads', {
      method: 'POST',
      headers: { ...bearer(token ?? ''), 'content-type': 'application/json' },
      body: JSON.stringify(ids === null ? {} : { ids }),
    })
    if (!response.ok) return { kind: 'failed', message: await problemIn(response) }
    const { address, name } = (await response.json()) as { address: string; name: string }
    startDownload(address, name)
    return { kind: 'begun', name }
  } catch (error) {
    if (!(error instanceof TypeError)) throw error
    return {
      kind: 'failed',
      message: t('The connection was lost while exporting. Try again.'),
    }
  }
}

/** A problem response (RFC 9457) is in English, so it only supplies the cause. */
async function problemIn(response: Response): Promise<string> {
  const problem: unknown = await response.json().catch(() => null)
  const title = (problem as { title?: unknown } | null)?.title
  return t('Couldn’t export ({cause}).', {
    cause: typeof title === 'string' ? title : response.status,
  })
}

export function saveBlob(blob: Blob, name: string): Exported {
  const address = URL.createObjectURL(blob)
  startDownload(address, name)
  after(60_000, () => URL.revokeObjectURL(address))
  return { kind: 'begun', name }
}

function startDownload(address: string, name: string): void {
  const link = document.createElement('a')
  link.href = address
  link.download = name
  link.click()
}

export function openOutside(address: URL): void {
  window.open(address.href, '_blank', 'noopener,noreferrer')
}

function bearer(token: string): Record<string, string> {
  return { authorization: `Bearer ${token}` }
}

const notRespondingMessage = t('Quire isn’t responding. Try again in a moment.')

/** The message to show the user for any error. */
export function errorMessage(error: unknown): string {
  return error instanceof LostConnection ? notRespondingMessage : errorText(error)
}

/** An error message for the user; null on success. */
export type ErrorMessage = string | null

/** The value of a call that may fail, or the message to show the user. Never rejects. */
export async function attempt<T>(
  pending: Promise<Outcome<T, CallError>>,
): Promise<Outcome<T, string>> {
  const response = await pending.catch((error: unknown) => fail(error))
  return response.ok ? response : fail(errorMessage(response.error))
}

export async function errorMessageOf(
  pending: Promise<Outcome<unknown, CallError>>,
): Promise<ErrorMessage> {
  const response = await attempt(pending)
  return response.ok ? null : response.error
}

/** Calls `load` now if the device is connected, and after each reconnect. Returns a function that unsubscribes. */
export function whenConnected(
  { connection }: Pick<WindowBridge, 'connection'>,
  load: () => unknown,
): () => void {
  const loadIfOpen = (): void => {
    if (connection.get().kind === 'open') Promise.resolve(load()).catch(unlessLost)
  }
  const unsubscribe = connection.subscribe(loadIfOpen)
  loadIfOpen()
  return unsubscribe
}
