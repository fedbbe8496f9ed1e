/** [I16] Rules out the matches of a file and a note that rest only on a reused name, or on a text that nobody wrote. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { beginningOf } from '../../logic/matching/common-version.ts'
import type { NoteToMatch } from '../../logic/matching/match-files.ts'
import { continues, type Writing, writingOf } from '../../logic/matching/writing.ts'
import type { NoteFile } from './note-files.ts'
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

/** For the files of one scan. */
export class Evidence {
  readonly #session: Session
  readonly #pathsByInode: ReadonlyMap<string | null | undefined, string>
  /** The files that have a written content which their path has not had. */
  readonly #pathsByHash: ReadonlyMap<string, string>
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
  }

  /** Whether the file has taken the place of its path's recorded one, which is seen under another name. */
  async isSuccessor(file: NoteFile): Promise<boolean> {
    const recorded = this.#session.records.contents.get(file.path)
    if (!recorded?.noteId || (file.inode !== null && file.inode === recorded.inode)) return false
    const copiedTo = file.hash === recorded.hash ? undefined : this.#pathsByHash.get(recorded.hash)
    // Every new file from a template has the text that an unwritten one had.
    const isCopied = copiedTo !== undefined && !(await this.#isUnwritten(file.path))
    const movedTo = this.#pathsByInode.get(recorded.inode) ?? (isCopied ? copiedTo : undefined)
    if (movedTo === undefined || movedTo === file.path) return false
    // Some programs keep the former file as a backup when they save.
    return !(await this.#continues(file, recorded.noteId, []))
  }

  /** For a pair that the matcher finds alike. */
  async mayBe(file: NoteFile, note: Suspect): Promise<boolean> {
    const { records, layout } = this.#session
    if (records.contents.get(file.path)?.noteId === note.id) return !(await this.isSuccessor(file))
    const isLatest = file.hashes.some((hash) => note.latestHashes.includes(hash))
    const isLastFile = isLatest && file.stamp === note.stamp
    const [from = ''] = note.paths
    if (note.file === 'present') {
      if (isLastFile && !layout.notePaths.has(note.id)) return true
      if (await this.#isOwnersSave(file)) return false
      return this.#continues(file, note.id, await note.versions())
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

  /** Whether the path's own note may well have got this text: it is still unwritten, or a view spec, which has few words. */
  async #isOwnersSave(file: NoteFile): Promise<boolean> {
    const kind = dataKindOfPath(file.path)
    const { now } = await this.#session.records.read(file.path)
    if (!now?.base || (await this.isSuccessor(file))) return false
    return kind === 'base' || this.#isUnwritten(file.path)
  }

  async #isUnwritten(path: string): Promise<boolean> {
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
