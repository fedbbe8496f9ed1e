/** [I16] Rules out the matches of a file and a note that rest only on a reused name, or on a text that nobody wrote. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { withNoteLinks } from '../../core/note-files/canvas-links.ts'
import { splitEnding } from '../../core/note-files/export-paths.ts'
import { beginningOf } from '../../logic/matching/common-version.ts'
import type { NoteToMatch } from '../../logic/matching/match-files.ts'
import { continues, type Writing, writingOf } from '../../logic/matching/writing.ts'
import { gainsWords, hasBlank, keepsWords, onlyAdds, sharesNewLine } from './additions.ts'
import { partsOf } from './folder.ts'
import type { NoteFile } from './note-files.ts'
import type { Entry } from './record-codec.ts'
import type { Difference } from './scanner.ts'
import type { Session } from './session.ts'

export interface Suspect extends NoteToMatch {
  readonly id: NoteId
  /** Of its present text, and of the last one that its file had. */
  readonly latestHashes: readonly string[]
  /** Of its last file. A move keeps it. */
  readonly stamp: string | undefined
  /** `originPath` is from an import, and not from a mirror. */
  readonly isImported: boolean
  /** Another device's mirror has made it, and it has had no file here. */
  readonly isFromOtherMirror: boolean
}

/** In the languages that Quire speaks. */
const defaultName = /^(?:Untitled|Unbenannt|未命名)(?: \(?\d+\)?)?\./i

/** What editors and sync tools put into the name of a file that they replace. */
const backupMark = /\b(?:bak|backup|orig|conflict(?:ed)?)\b/i

/** For the files of one scan. */
export class Evidence {
  readonly #session: Session
  readonly #pathsByInode: ReadonlyMap<string | null | undefined, string>
  /** The files that have a written content which their path has not had. */
  readonly #pathsByHash: ReadonlyMap<string, string>
  /** The files at paths without a record, and their names without the ending. */
  readonly #newFiles: readonly { readonly file: NoteFile; readonly stem: string }[]
  readonly #writings = new Map<NoteFile, Writing>()
  #templates: Promise<readonly Writing[]> | null = null
  #sharedHashes: ReadonlySet<string> | null = null

  constructor(session: Session, files: readonly NoteFile[], differences: readonly Difference[]) {
    const { contents } = session.records
    this.#session = session
    this.#pathsByInode = new Map(
      differences.flatMap(({ path, file }) => (file?.inode ? [[file.inode, path]] : [])),
    )
    this.#pathsByHash = new Map(
      files
        .filter(({ path, hash, isDefault }) => !isDefault && contents.get(path)?.hash !== hash)
        .map(({ path, hash }) => [hash, path]),
    )
    this.#newFiles = files
      .filter(({ path }) => !contents.has(path))
      .map((file) => ({ file, stem: stemOf(file.path) }))
  }

  /** Whether the file has taken the place of its path's recorded one, which is seen under another name. */
  async isSuccessor(file: NoteFile): Promise<boolean> {
    const recorded = this.#session.records.contents.get(file.path)
    if (!recorded?.noteId || (file.inode !== null && file.inode === recorded.inode)) return false
    const copiedTo = file.hash === recorded.hash ? undefined : this.#pathsByHash.get(recorded.hash)
    // Every new file from a template has the text that an unwritten one had, or one that this save fills in.
    const isCopied =
      copiedTo !== undefined &&
      !(await this.isUnwritten(file.path)) &&
      !(await this.#keepsWords(file))
    const movedTo =
      this.#pathsByInode.get(recorded.inode) ??
      (isCopied ? copiedTo : await this.#findContinued(file, recorded.noteId))
    if (movedTo === undefined || movedTo === file.path) return false
    // Some programs keep the former file as a backup when they save.
    if (backupMark.test(stemOf(movedTo).replace(stemOf(file.path), '')))
      return !(await this.#continues(file, recorded.noteId, []))
    const { now } = await this.#session.records.read(file.path)
    return !(await this.#addsTo(file, recorded.noteId, now))
  }

  /** Whether the file has all words that its path's recorded one had. */
  async #keepsWords(file: NoteFile): Promise<boolean> {
    const { now } = await this.#session.records.read(file.path)
    if (!now?.base) return false
    return keepsWords(now.base.text, withNoteLinks(file.path, await file.text(), now.base.links))
  }

  /** Where the file that `successor` has replaced is now, if it has got a longer name and further lines. */
  async #findContinued(successor: NoteFile, id: NoteId): Promise<string | undefined> {
    const stem = stemOf(successor.path)
    const named = this.#newFiles.filter((each) => each.stem.includes(stem))
    if (named.length === 0 || (await this.#keepsWords(successor))) return undefined
    const { now } = await this.#session.records.read(successor.path)
    for (const { file } of named) if (await this.#addsTo(file, id, now)) return file.path
    return undefined
  }

  /** For a pair that the matcher finds alike. */
  async mayBe(file: NoteFile, note: Suspect): Promise<boolean> {
    const { records, layout } = this.#session
    if (records.contents.get(file.path)?.noteId === note.id) return !(await this.isSuccessor(file))
    const isLatest = file.hashes.some((hash) => note.latestHashes.includes(hash))
    const isLastFile = isLatest && file.stamp === note.stamp
    const [from = ''] = note.paths
    const isSeenElsewhere =
      this.#pathsByInode.has(note.inode) ||
      (!isLatest && note.latestHashes.some((hash) => this.#pathsByHash.has(hash)))
    if (note.file === 'present' || isSeenElsewhere) {
      if (isLastFile && !layout.notePaths.has(note.id)) return true
      return !(await this.#isOwnersSave(file)) && this.#isOldBuffer(file, note)
    }
    if (note.isFromOtherMirror && !this.#session.isShared(file.path)) {
      if (isLatest && from.normalize() === file.path.normalize()) return true
      return this.#continues(file, note.id, await note.versions(), true)
    }
    const hasName = [from, note.originPath ?? from].some((path) => hasSameName(path, file.path))
    if (isLastFile || (isLatest && (hasName || !file.isDefault))) return true
    // An imported note's first file goes by its path, like a second import.
    const isOrigin = note.isImported && note.originPath?.normalize() === file.path.normalize()
    if (isOrigin && hasSameName(from, file.path) && !file.isDefault) return true
    // A moved file may be half written.
    if (hasName && note.stamp !== undefined && dataKindOfPath(file.path) === null) return true
    const versions = await note.versions()
    const moved = versions.map((text) => withMovedFolder(text, from, file.path))
    return this.#continues(file, note.id, [...new Set([...versions, ...moved])])
  }

  /** [I22] Whether the file is surely what the note's file was at that path, before the note left it. */
  async #isOldBuffer(file: NoteFile, { id, stamp }: Suspect): Promise<boolean> {
    const { records } = this.#session
    const paths = records.pathsOf(id).filter((path) => foldCase(path) === foldCase(file.path))
    const entries = (await Promise.all(paths.map((path) => records.read(path))))
      .flatMap(({ past }) => past.filter(({ noteId }) => noteId === id))
      .sort((a, b) => a.at - b.at)
    const same = entries.findLast(({ hash }) => hash === file.hash)
    if (same === undefined) {
      const last = entries.at(-1) ?? null
      return (await this.#addsTo(file, id, last)) && !(await this.#isLaterCopy(file, id, last))
    }
    // A file that was written later is a new one, and one with the time of the note's own is a copy of that.
    const isPutBack = partsOf(file.stamp).modifiedMs < same.until && file.stamp !== stamp
    const text = same.base?.text ?? ''
    return (
      isPutBack && !(await this.#isForm(id, text, hasBlank(text))) && this.#continues(file, id, [])
    )
  }

  /** [I22] Whether the file is the entry's text with additions. */
  async #addsTo(file: NoteFile, id: NoteId, entry: Entry | null): Promise<boolean> {
    if (!entry?.base || entry.hash === file.hash || this.#session.layout.isTemplate(id))
      return false
    const { text, links } = entry.base
    const saved = withNoteLinks(file.path, await file.text(), links)
    return (
      onlyAdds(dataKindOfPath(file.path), text, saved) &&
      !(await this.#isForm(id, text, false)) &&
      this.#continues(file, id, [])
    )
  }

  /** Whether the file has a line that the note has got since the entry, which an old buffer cannot know. */
  async #isLaterCopy(file: NoteFile, id: NoteId, entry: Entry | null): Promise<boolean> {
    const now = (await this.#session.notes.read(id))?.body ?? ''
    return sharesNewLine(entry?.base?.text ?? '', now, await file.text())
  }

  /** Whether the note began with this text, which has been filled in since or is still `isBlank`. */
  async #isForm(id: NoteId, text: string, isBlank: boolean): Promise<boolean> {
    const versions = await this.#session.notes.recentTexts(id)
    return (
      !gainsWords(beginningOf(versions), text) && (isBlank || gainsWords(text, versions[0] ?? ''))
    )
  }

  /** Whether the path's own note may well have got this text: it is still unwritten, or a view spec, which has few words. */
  async #isOwnersSave(file: NoteFile): Promise<boolean> {
    const kind = dataKindOfPath(file.path)
    const { now } = await this.#session.records.read(file.path)
    if (!now?.base || (await this.isSuccessor(file))) return false
    return kind === 'base' || this.isUnwritten(file.path)
  }

  async isUnwritten(path: string): Promise<boolean> {
    const { now } = await this.#session.records.read(path)
    return writingOf(dataKindOfPath(path), now?.base?.text ?? '').parts.size === 0
  }

  /** Whether the file goes on from one of the note's recorded texts, or from one of `more`. `mayBeginAlike`: its first text proves nothing. */
  async #continues(
    file: NoteFile,
    id: NoteId,
    more: readonly string[],
    mayBeginAlike = false,
  ): Promise<boolean> {
    const kind = dataKindOfPath(file.path)
    const saved = this.#writings.get(file) ?? writingOf(kind, await file.text())
    this.#writings.set(file, saved)
    if (saved.parts.size === 0) return false
    const entries = await this.#session.records.entriesOf(id)
    const hasDefaultName = defaultName.test(fileNameOf(file.path))
    const versions =
      mayBeginAlike || hasDefaultName ? await this.#session.notes.recentTexts(id) : []
    // What a new note begins with, before anybody types. A note's first file may still go on from its only text.
    const beginning = mayBeginAlike ? beginningOf(versions) : (versions.at(-1) ?? '')
    const isGiven = mayBeginAlike || entries.length > 0 || beginning !== versions[0]
    const given = entries.filter((entry) => this.#isShared(entry))
    const templates = [
      ...(isGiven ? [writingOf(kind, beginning)] : []),
      ...given.map(({ base }) => writingOf(kind, base?.text ?? '')),
      ...(this.#session.layout.isTemplate(id) ? [] : await this.#readTemplates()),
    ]
    const texts = new Set([...entries.flatMap(({ base }) => base?.text ?? []), ...more])
    return [...texts].some((text) => continues(writingOf(kind, text), saved, templates))
  }

  /** Whether the files of several notes have had this content. */
  #isShared({ hash }: { readonly hash: string }): boolean {
    this.#sharedHashes ??= sharedHashesIn(this.#session)
    return this.#sharedHashes.has(hash)
  }

  #readTemplates(): Promise<readonly Writing[]> {
    const { layout, notes } = this.#session
    this.#templates ??= Promise.all(
      [...layout.notePaths.keys()]
        .filter((id) => layout.isTemplate(id))
        .map(async (id) => {
          const note = await notes.read(id)
          return writingOf(note?.dataKind ?? null, note?.body ?? '')
        }),
    )
    return this.#templates
  }
}

function sharedHashesIn({ records }: Session): ReadonlySet<string> {
  const owners = new Map<string, NoteId>()
  const shared = new Set<string>()
  for (const { hash, noteId } of [
    [...records.contents.values()],
    ...records.pasts.values(),
  ].flat()) {
    if (noteId === null) continue
    if ((owners.get(hash) ?? noteId) !== noteId) shared.add(hash)
    owners.set(hash, noteId)
  }
  return shared
}

function stemOf(path: string): string {
  return splitEnding(fileNameOf(path)).stem.normalize()
}

export function hasSameName(one: string, other: string): boolean {
  return fileNameOf(one).normalize() === fileNameOf(other).normalize()
}

/** A program that renames a folder also renames it in the filters of view specs. */
export function withMovedFolder(text: string, from: string, to: string): string {
  const before = folderOf(from).split('/')
  const after = folderOf(to).split('/')
  while (before.length > 1 && after.length > 1 && before.at(-1) === after.at(-1)) {
    before.pop()
    after.pop()
  }
  return text.replaceAll(`"${before.join('/')}`, (found) =>
    found === '"' ? found : `"${after.join('/')}`,
  )
}
