import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { AddedFile, FileInfo, ReplacedFile } from '../../../src-shared/ipc/files.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { attempt, type WindowBridge, whenConnected } from '../../bridge/bridge.ts'
import { createLinkLookup } from '../../bridge/link-lookup.ts'
import { base64Of, type NamedBytes, uploadBatchBytes } from '../../bridge/upload.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { Readable } from '../../ui/store.ts'
import { convertHeic } from './heic-photos.ts'

/** The window's cache of file metadata. The store's value is a counter that increases with every change. */
export interface FilesView extends Readable<number> {
  /** The file that a link refers to. Null: there is none. Undefined: the lookup is pending. */
  info(note: NoteId, link: string): FileInfo | null | undefined
  /** The URL of the file's content; null if loading it has failed. */
  url(file: FileInfo): string | null
  /** Records that the file failed to load. The next `files` event or connection retries it. */
  reportFailure(file: FileInfo): void
  /** False on a phone, which has no device to fetch web pictures for it. */
  readonly reachesWeb: boolean
  /** The URL at which this device proxies a web picture. Use it only after the user has asked for the picture. */
  webUrl(address: string): Promise<string>
  /** URLs of the web pictures that the user asked to see in this window. */
  readonly requested: Set<string>
  /** Stores a web picture as a file of the note. */
  saveFromWeb(note: NoteId, address: string): Promise<Outcome<AddedFile, string>>
  /** Uploads a file to the device; a HEIC photo as a JPEG, if the browser can convert it. */
  add(note: NoteId, file: NamedBytes): Promise<Outcome<AddedFile, string>>
  /** Gives the file other content, wherever it is used. */
  replace(file: FileInfo, other: NamedBytes): Promise<Outcome<ReplacedFile, string>>
  /** Whether another program or a new tab can open the file. */
  opens(file: FileInfo): boolean
}

/** Maximum number of cached links. */
const linksMax = 20_000
export function createFileStore(bridge: WindowBridge): FilesView {
  const lookup = createLinkLookup(
    linksMax,
    (link: string) => link,
    (note: NoteId, links) => bridge.call('files/look', { note, links }),
  )
  /** Hashes of the files that failed to load. */
  const broken = new Set<string>()
  const renew = (): void => {
    broken.clear()
    lookup.outdate()
  }
  bridge.subscribe('files', renew)
  whenConnected(bridge, renew)

  return {
    get: lookup.get,
    subscribe: lookup.subscribe,
    info: lookup.target,
    url: ({ hash }) => (broken.has(hash) ? null : bridge.filesAt + hash),
    reportFailure: ({ hash }) => {
      broken.add(hash)
      lookup.emit()
    },
    requested: new Set(),
    reachesWeb: bridge.shell !== 'phone',
    webUrl: (address) => webUrl(bridge, address),
    saveFromWeb: (note, address) => attempt(bridge.call('files/keep', { note, address })),
    add: async (note, file) => upload(bridge, note, await convertHeic(file)),
    replace: async ({ path }, other) =>
      sendChunks(await convertHeic(other), (chunk) =>
        attempt(bridge.call('files/replace', { ...chunk, path })),
      ),
    opens: (file) => bridge.opensFile(file),
  }
}

/** See `FilesView`. */
export async function webUrl(bridge: WindowBridge, address: string): Promise<string> {
  // If the call fails, the picture fails to load, which the user is told.
  await bridge.call('files/want', { address }).catch(() => null)
  return `${bridge.filesAt}web?address=${encodeURIComponent(address)}`
}

/** The name to show, or to offer for a saved copy. */
export function nameOf({ path }: Pick<FileInfo, 'path'>): string {
  return escapeBidi(path.slice(path.lastIndexOf('/') + 1))
}

/** A picture from the clipboard is named by the current time. `ending` has its dot. */
export function pastedPictureName(ending: string): string {
  const { date, time } = localTimeOf(new Date())
  return `picture-${date}-${time.replaceAll(':', '')}${ending}`
}

/** Every clipboard picture is named `image.png`, so this names it by the current time. */
export function nameByTime(file: File): File {
  if (!/^image\.\w+$/.test(file.name)) return file
  return new File([file], pastedPictureName(file.name.slice(5)), { type: file.type })
}

export function upload(
  bridge: Pick<WindowBridge, 'call'>,
  note: NoteId,
  file: NamedBytes,
): Promise<Outcome<AddedFile, string>> {
  return sendChunks(file, (chunk) => attempt(bridge.call('files/add', { ...chunk, note })))
}

interface Chunk {
  readonly run: string
  readonly name: string
  readonly from: number
  /** In base64. */
  readonly bytes: string
  readonly isLast: boolean
}

/** `send` resolves to null while the device expects more. */
async function sendChunks<T>(
  file: NamedBytes,
  send: (chunk: Chunk) => Promise<Outcome<T | null, string>>,
): Promise<Outcome<T, string>> {
  const run = crypto.randomUUID()
  const { name, size } = file
  for (let from = 0; from === 0 || from < size; from += uploadBatchBytes) {
    const bytes = await base64Of(file.slice(from, from + uploadBatchBytes))
    if (bytes === null) break
    const isLast = from + uploadBatchBytes >= size
    const response = await send({ run, name, from, bytes, isLast })
    if (!response.ok) return response
    if (response.value !== null) return ok(response.value)
  }
  return fail(t('Couldn’t read “{name}”.', { name }))
}
