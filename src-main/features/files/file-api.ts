import { setImmediate as turn } from 'node:timers/promises'
import type { DataNotesOption } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { portableFileName } from '../../../src-shared/files/choosing.ts'
import { addressOf, type FileRecord, validatePath } from '../../../src-shared/files/file.ts'
import { linksIn, linkTo } from '../../../src-shared/files/links.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import {
  type AddedFile,
  type FileInfo,
  isSpare,
  isUnused,
  type ListedFile,
  type ReplacedFile,
  type Thumbnail,
} from '../../../src-shared/ipc/files.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { nameKey, resolveInFolder } from '../../../src-shared/markdown/paths.ts'
import { linkPrefixOf } from '../../../src-shared/notes/attachment-folder.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { portablePath } from '../../../src-shared/notes/file-names.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { noSuchFile, notHere } from '../../core/attachments/errors.ts'
import { movedTextEdits } from '../../core/link-keeping/meanings.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { markdownOfDocument } from '../../core/notes/writes/replacements.ts'
import { failWith, notNow, type Result } from '../../core/requests/errors.ts'
import { type UploadChunk, Uploads } from '../../core/requests/uploads.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import type { ByteChunks } from '../../storage/contents/contents.ts'
import type { History } from '../../storage/history-files/history.ts'
import { textsBefore } from '../../storage/history-files/note-history.ts'
import { homeIn } from './link-names.ts'
import { canvasesShowing, linkingTexts, mentionsOf } from './mentions.ts'
import { type PutFile, type ReplacingParts, replaceEverywhere, replaceFile } from './replacing.ts'
import { thumbnailOf } from './thumbnails.ts'
import type { ProxyResolver } from './web/proxy.ts'
import { RequestedImages } from './web/requested-images.ts'
import type { WebImage } from './web/web-image.ts'
import type { WebPage } from './web/web-page.ts'
import type { WebOptions } from './web/web-request.ts'

/** What the calls about attachments need of the current membership. */
export interface FileParts extends ReplacingParts {
  readonly texts: Pick<TextEviction, 'wholeIfReadable'>
  readonly view: Pick<NotesView, 'idsByAge' | 'filterByKind' | 'dataKind' | 'summary'>
  readonly history: Pick<History, 'read'>
}

export interface ListFiles extends DataNotesOption {
  /** Only files that this note links to. */
  readonly note: NoteId | null
  /** True: only the files that may be tidied away. False: only those that a note or a canvas uses. */
  readonly unused: boolean | null
}

/** A file whose bytes are on this device and match their hash. */
export interface OpenedFile {
  readonly info: FileInfo
  stream(from: number, to: number): AsyncIterable<Uint8Array>
}

export interface AttachmentChunk extends UploadChunk {
  readonly note: NoteId
  readonly name: string
}

interface ReplacementChunk extends UploadChunk {
  readonly path: string
  readonly name: string
}

/** The device's setting for where new attachments go. */
export interface AttachmentFolder {
  get(): string
  set(folder: string): void
}

const besideNote: AttachmentFolder = { get: () => '', set: () => undefined }

const tooManyUploads = notNow(
  message('attachment.too-many', 'Too many files were added at once. Add this one again.'),
)

/** Concurrent uploads, across all windows. */
const uploadsMax = 64

export class FileApi {
  #web: Partial<WebOptions>
  readonly folder: AttachmentFolder
  readonly requested = new RequestedImages()
  readonly #parts: () => Promise<FileParts>
  readonly #uploads: Uploads<AttachmentChunk, AddedFile>
  readonly replacements: Uploads<ReplacementChunk, ReplacedFile>

  constructor(parts: () => Promise<FileParts>, web: Partial<WebOptions> = {}, folder = besideNote) {
    this.folder = folder
    this.#parts = parts
    this.#web = web
    this.#uploads = new Uploads({
      consume: (bytes, { note, name }) => this.add(note, name, bytes),
      atOnceMax: uploadsMax,
      aborted: tooManyUploads,
    })
    this.replacements = new Uploads({
      consume: async (bytes, first) => replaceEverywhere(await parts(), first, bytes),
      atOnceMax: uploadsMax,
      aborted: tooManyUploads,
    })
  }

  /** Returns null while more chunks are expected. */
  addChunk(chunk: AttachmentChunk, window: WindowId): Result<AddedFile | null> {
    return this.#uploads.add(chunk, window)
  }

  windowClosed(window: WindowId): void {
    this.#uploads.windowClosed(window)
    this.replacements.windowClosed(window)
  }

  /** Resolves a note's links to files. */
  async resolveLinks(
    note: NoteId,
    links: readonly string[],
  ): Promise<readonly (FileInfo | null)[]> {
    const member = await this.#parts()
    return member.attachments.resolveLinks(homeIn(member, note), links)
  }

  /** The text for a copy of the note, which has no import whose folder its links could start from. */
  async relinkForCopy(note: NoteId, text: string): Promise<string> {
    const member = await this.#parts()
    const kind = member.view.dataKind(note)
    const { names } = member.attachments
    const edits = movedTextEdits(
      asMarkdown(kind, text),
      names,
      homeIn(member, note),
      homeOfNote(null),
    )
    return applyEdits(text, sourceEdits(kind, text, edits))
  }

  /** The distinct files that the text links to. */
  async of(note: NoteId, text: string): Promise<readonly FileInfo[]> {
    const { attachments, view } = await this.#parts()
    const markdown = asMarkdown(view.dataKind(note), text)
    const links = attachments.names.mayBeLinkedFrom(markdown) ? linksIn(markdown) : []
    const files = (await this.resolveLinks(note, links)).filter((each) => each !== null)
    return [...new Map(files.map((each) => [each.path, each])).values()]
  }

  /** Like `of`, for the committed text, which it does not load. */
  async linkedFrom(note: NoteId): Promise<readonly FileInfo[]> {
    const { attachments } = await this.#parts()
    return [...new Set(attachments.links.filesOf(note))].map((file) => attachments.info(file))
  }

  /** Reads the texts of the notes that have pictures, and does not keep them. */
  async thumbnails(notes: readonly NoteId[]): Promise<readonly (Thumbnail | null)[]> {
    const member = await this.#parts()
    const thumbnails: (Thumbnail | null)[] = []
    for (const id of notes) {
      const text = async (): Promise<string> => {
        await turn()
        const read = await member.derived.texts.read(id)
        return read === null ? '' : asMarkdown(read.dataKind, read.text)
      }
      const document = member.documents.get(id)
      const pendingText = document && markdownOfDocument(document)
      const note = { id, home: homeIn(member, id), pendingText, text }
      thumbnails.push(await thumbnailOf(member.attachments, note))
    }
    return thumbnails
  }

  async list({ note, unused, ...option }: ListFiles): Promise<readonly ListedFile[]> {
    const member = await this.#parts()
    const ids = member.view.filterByKind(member.view.idsByAge(), option)
    const texts = linkingTexts(member, ids, (id) => homeIn(member, id))
    const mentions = await mentionsOf(member.attachments.records(), ids, texts)
    const onCanvases = await canvasesShowing(member.attachments, (id) => homeIn(member, id), option)
    return [...mentions]
      .filter(([, notes]) => note === null || notes.includes(note))
      .map(([record, notes]) => {
        const canvases = onCanvases.get(addressOf(record))
        return { ...member.attachments.info(record), notes, ...(canvases && { canvases }) }
      })
      .filter((file) => unused === null || (unused ? isSpare(file) : !isUnused(file)))
      .sort((a, b) => (a.path < b.path ? -1 : 1))
  }

  /** For the path of each unused file: how many older note versions link to it. */
  async inOlderVersions(): Promise<Readonly<Record<string, number>>> {
    const member = await this.#parts()
    const { attachments, machine, history } = member
    const files = await this.list({ note: null, unused: null })
    const unused = new Map(files.filter(isUnused).map(({ path }) => [path, 0]))
    for (const id of unused.size === 0 ? [] : member.view.idsByAge()) {
      const held = machine.state.notes.get(id)
      if (held === undefined || held.rev === 1) continue
      const note = isLoaded(held) ? held : await member.texts.wholeIfReadable(held)
      if (note === null) continue
      const home = homeIn(member, id)
      const dataKind = member.view.dataKind(id)
      for (const text of textsBefore(await history.read(note))) {
        for (const record of attachments.names.filesUsedBy(asMarkdown(dataKind, text), home)) {
          const path = addressOf(record)
          const count = unused.get(path)
          if (count !== undefined) unused.set(path, count + 1)
        }
        await turn()
      }
    }
    return Object.fromEntries(unused)
  }

  async infoAt(address: string): Promise<FileInfo | null> {
    const { attachments } = await this.#parts()
    const record = attachments.at(address)
    return record === null ? null : attachments.info(record)
  }

  async open(address: string): Result<OpenedFile> {
    const { attachments } = await this.#parts()
    const record = attachments.at(address)
    if (record === null) return fail(noSuchFile)
    const opened = await openRecord(attachments, record)
    return opened === null ? fail(notHere(attachments.info(record))) : ok(opened)
  }

  /** For a shell that knows the system's proxy settings. */
  setProxyResolver(proxyFor: ProxyResolver): void {
    this.#web = { ...this.#web, proxyFor }
  }

  /** Fetches a web picture without storing it. Call only at the user's request. */
  async fromWeb(address: string, options: Partial<WebOptions> = {}): Result<WebImage> {
    const { webPicture } = await import('./web/web-image.ts') // A phone's worker is built without it.
    return webPicture(address, { ...this.#web, ...options })
  }

  /** Fetches the HTML of a web page. Call only at the user's request. */
  async pageFromWeb(address: string, signal: AbortSignal): Result<WebPage> {
    const { webPage } = await import('./web/web-page.ts')
    return webPage(address, { ...this.#web, signal })
  }

  /** Fetches a web picture and stores it as an attachment of the note. */
  async saveFromWeb(note: NoteId, address: string): Result<AddedFile> {
    const picture = await this.fromWeb(address)
    return picture.ok ? this.add(note, picture.value.name, picture.value.bytes) : picture
  }

  /** Opens a file by hash, for display. Null if no file has this hash or the bytes are not on this device. */
  async content(hash: string): Promise<OpenedFile | null> {
    const { attachments } = await this.#parts()
    for (const record of attachments.records()) {
      if (record.hash === hash) return openRecord(attachments, record)
    }
    return null
  }

  /** Stores under this name. If different content has it, replaces that content or takes a similar name. */
  async put(address: string, bytes: ByteChunks, wait: Wait, isReplacing = false): Result<PutFile> {
    const member = await this.#parts()
    const error = member.self.writeBlocker()
    if (error !== null) return fail(error)
    const problem = validatePath(address)
    if (problem !== null) return failWith('malformed', `This file name can’t be used: ${problem}.`)
    const { attachments, conditions } = member
    const before = isReplacing
      ? attachments.at(address)
      : attachments.unchanged.committedAt(address)
    if (before === null && portablePath(address) !== address) {
      const message = `Some systems reserve or refuse this name. Use “${portablePath(address)}”, for example.`
      return failWith('malformed', message)
    }
    if (isReplacing) return replaceFile(member, address, bytes, wait)
    const named = { source: before?.source ?? '', path: before?.path ?? address }
    const added = await attachments.put(named, bytes)
    if (!added.ok) return added
    const path = addressOf(added.value)
    const isSame = before?.hash === added.value.hash && addressOf(before) === path
    const isCommitted = await conditions.until(
      () => attachments.unchanged.committedAt(path) !== null,
      wait.ms,
    )
    const record = attachments.at(path)
    if (record === null) return fail(noSuchFile) // another device has deleted it already
    const state = isSame ? 'unchanged' : isCommitted ? 'applied' : 'saved'
    return ok({ info: attachments.info(record), state })
  }

  /** Trashes, restores or purges a file. With `queue`, trashing and restoring need no majority, and wait that long for one. */
  async mark(
    address: string,
    as: FileRecord['state'],
    queue?: Wait,
  ): Result<FileInfo & { readonly state?: 'saved' }> {
    const { self, attachments } = await this.#parts()
    const error = self.writeBlocker()
    if (error !== null) return fail(error)
    const record = attachments.at(address)
    if (record === null) return fail(noSuchFile)
    const marked = await attachments.mark(record, as, queue)
    if (!marked.ok) return marked
    const { state } = marked.value
    const now = as === 'purged' ? record : (attachments.at(address) ?? record)
    return ok({ ...attachments.info({ ...now, state: as }), ...(state && { state }) })
  }

  /**
   * Stores a file under a free name in the folder for new attachments; null: of a note that is yet to be created. The caller may write the link
   * only when this has resolved.
   */
  async add(note: NoteId | null, name: string, bytes: ByteChunks): Result<AddedFile> {
    const member = await this.#parts()
    const error = member.self.writeBlocker()
    if (error !== null) return fail(error)
    const { source, folder } = note === null ? homeOfNote(null) : homeIn(member, note)
    const prefix = linkPrefixOf(this.folder.get())
    const pathOf = (name: string): string => resolveInFolder(folder, prefix + name) ?? name
    // The files of all imports share the set folder in a mirror, where a path has room for one.
    const isOfOtherSource = (name: string): boolean => {
      const found = member.attachments.names.find(linkTo(prefix + name), { source, folder })
      return (
        found !== null && found.source !== source && nameKey(found.path) === nameKey(pathOf(name))
      )
    }
    // A link may find a file in another folder by its bare name, and would then show this one.
    const added = await member.attachments.put(
      { source, path: pathOf(portableFileName(name)) },
      bytes,
      (name, hash) =>
        member.attachments.names.isNameOfOther(name, hash) ||
        (prefix !== '' && isOfOtherSource(name)),
    )
    if (!added.ok) return added
    const written = fileNameOf(added.value.path)
    return ok({
      link: linkTo(prefix + written),
      name: written,
      path: added.value.path,
      type: added.value.type,
    })
  }
}

async function openRecord(
  attachments: Attachments,
  record: FileRecord,
): Promise<OpenedFile | null> {
  const { hash } = record
  await attachments.fetchSkipped(hash)
  // The empty read verifies the hash before any byte is sent.
  if ((await attachments.read(hash, 0, 0)) === null) return null
  return {
    info: attachments.info(record),
    stream: (from, to) => attachments.stream(hash, from, to),
  }
}
