import type { NoteId } from '../../../src-shared/base/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { AddedFile, FileInfo, ListedFile } from '../../../src-shared/ipc/contract.ts'
import { errorMessage, LostConnection, type WindowBridge } from '../../bridge.ts'
import { escapeBidi } from '../../ui/number-format.ts'
import { createStore, type Readable } from '../../ui/store.ts'
import { base64Of, importBatchBytes } from '../import/sending.ts'

/** The window's cache of file metadata. The store's value is a counter that increases with every change. */
export interface FilesView extends Readable<number> {
  /** The file that a link refers to. Null: there is none. Undefined: the lookup is pending. */
  info(note: NoteId, link: string): FileInfo | null | undefined
  /** The URL of the file's content; null if loading it has failed. */
  url(file: FileInfo): string | null
  /** Records that the file failed to load. The next `files` event or connection retries it. */
  failed(file: FileInfo): void
  /** The URL at which this device proxies a web picture. Use it only after the user has asked for the picture. */
  webUrl(address: string): Promise<string>
  /** URLs of the web pictures that the user asked to see in this window. */
  readonly requested: Set<string>
  /** Stores a web picture as a file of the note. A string is an error message. */
  saveFromWeb(note: NoteId, address: string): Promise<AddedFile | string>
  /** Uploads a file to the device. A string is an error message. */
  add(note: NoteId, file: File): Promise<AddedFile | string>
  /** A string is an error message. */
  list(): Promise<readonly ListedFile[] | string>
  /** For each file that no note uses now, by path: how many older versions use it. Null if unknown. */
  historyUses(): Promise<Readonly<Record<string, number>> | null>
  /** Restores, trashes or permanently deletes the file. Returns an error message or null. */
  mark(file: FileInfo, as: 'kept' | 'trashed' | 'purged'): Promise<string | null>
  /** Saves a copy outside the app. Returns an error message or null. */
  save(file: FileInfo): Promise<string | null>
  /** Whether `open` supports the file. */
  opens(file: FileInfo): boolean
  /** Opens the file in another program. Returns an error message or null. */
  open(file: FileInfo): Promise<string | null>
}

/** Maximum number of cached links. */
const linksMax = 20_000
export function createFileStore(bridge: WindowBridge): FilesView {
  const changes = createStore(0)
  const changed = (): void => changes.set(changes.get() + 1)
  const known = new Map<string, { info: FileInfo | null | undefined; isFresh: boolean }>()
  const pendingLookups = new Map<NoteId, Set<string>>()
  /** Hashes of the files that failed to load. */
  const broken = new Set<string>()

  const resolveLinks = async (note: NoteId): Promise<void> => {
    const links = [...(pendingLookups.get(note) ?? [])]
    pendingLookups.delete(note)
    try {
      const found = await bridge.call('files/look', { note, links })
      links.forEach((link, at) => {
        known.set(keyOf(note, link), { info: found[at] ?? null, isFresh: true })
      })
      changed()
    } catch (error) {
      if (!(error instanceof LostConnection)) throw error // retried on reconnect
    }
  }
  const requestLookup = (note: NoteId, link: string): void => {
    const links = pendingLookups.get(note)
    if (links !== undefined) return void links.add(link)
    pendingLookups.set(note, new Set([link]))
    // Batches all links of one render into one call.
    queueMicrotask(() => void resolveLinks(note))
  }
  const renew = (): void => {
    for (const each of known.values()) each.isFresh = false
    broken.clear()
    changed()
  }
  bridge.subscribe('files', renew)
  bridge.connection.subscribe(() => {
    if (bridge.connection.get().kind === 'open') renew()
  })

  return {
    get: changes.get,
    subscribe: changes.subscribe,
    info: (note, link) => {
      const key = keyOf(note, link)
      const there = known.get(key)
      if (there?.isFresh === true) return there.info
      if (known.size >= linksMax) known.clear()
      // The stale value is shown until the reply arrives.
      known.set(key, { info: there?.info, isFresh: true })
      requestLookup(note, link)
      return there?.info
    },
    url: ({ hash }) => (broken.has(hash) ? null : bridge.filesAt + hash),
    failed: ({ hash }) => {
      broken.add(hash)
      changed()
    },
    requested: new Set(),
    webUrl: async (address) => {
      // If the call fails, the picture fails to load, which the user is told.
      await bridge.call('files/want', { address }).catch(() => null)
      return `${bridge.filesAt}web?address=${encodeURIComponent(address)}`
    },
    saveFromWeb: async (note, address) => {
      try {
        const saved = await bridge.call('files/keep', { note, address })
        return saved.ok ? saved.value : errorText(saved.error)
      } catch (error) {
        return errorMessage(error)
      }
    },
    add: (note, file) => send(bridge, note, file),
    list: () => bridge.call('files/list', null).catch(errorMessage),
    historyUses: () => bridge.call('files/past', null).catch(() => null),
    mark: async ({ path }, as) => {
      try {
        const marked = await bridge.call('files/mark', { path, as })
        return marked.ok ? null : errorText(marked.error)
      } catch (error) {
        return errorMessage(error)
      }
    },
    save: async (file) => {
      const saved = await bridge.saveFile(outside(file)).catch(failure)
      return saved.kind === 'failed' ? errorText(saved) : null
    },
    opens: (file) => bridge.opensFile(file),
    open: (file) => bridge.openFile(outside(file)).catch(errorMessage),
  }
}

/** The name to show, or to offer for a saved copy. */
export function nameOf({ path }: Pick<FileInfo, 'path'>): string {
  return escapeBidi(path.slice(path.lastIndexOf('/') + 1))
}

function outside(file: FileInfo) {
  return { hash: file.hash, name: nameOf(file) }
}

function failure(error: unknown) {
  return { kind: 'failed', message: errorMessage(error) } as const
}

function keyOf(note: NoteId, link: string): string {
  return `${note} ${link}`
}

async function send(
  bridge: Pick<WindowBridge, 'call'>,
  note: NoteId,
  file: File,
): Promise<AddedFile | string> {
  const run = crypto.randomUUID()
  const gone = t('Couldn’t read “{name}”.', { name: file.name })
  try {
    for (let from = 0; from === 0 || from < file.size; from += importBatchBytes) {
      const bytes = await base64Of(file.slice(from, from + importBatchBytes))
      if (bytes === null) return gone
      const isLast = from + importBatchBytes >= file.size
      const response = await bridge.call('files/add', {
        run,
        note,
        name: file.name,
        from,
        bytes,
        isLast,
      })
      if (!response.ok) return errorText(response.error)
      if (response.value !== null) return response.value
    }
    return gone
  } catch (error) {
    return errorMessage(error)
  }
}
