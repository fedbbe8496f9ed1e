/**
 * Keeps the names in bases up to date when this device renames a notebook, a tag or a note. It comes after the rename, which stands
 * if a base cannot be written.
 */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { isBase } from '../../../src-shared/files/media.ts'
import { pathLink, reaches, wikiLinkTo } from '../../../src-shared/links/link-spelling.ts'
import { type NameChange, renamedName } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { baseFenceEdits } from '../../../src-shared/views/editing/base-texts.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { readText, replaceText } from '../../core/attachments/text-files.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { Renaming } from '../../core/link-index/name-changes.ts'
import { keepingDate } from '../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import { withTextEdits } from '../../core/notes/writes/replacements.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Named } from '../../logic/evaluator/renamed-names.ts'

export interface BaseRenamesPorts {
  readonly links: IndexedNotes & {
    write(id: NoteId, edit: Edit): Promise<Outcome<unknown, ApiError>>
  }
  readonly attachments: Attachments
  readonly self: Pick<LocalMember, 'writeBlocker'>
  warn(error: unknown): void
}

/** The notes with a fence, and the paths of the files. */
interface Bases {
  readonly notes: readonly NoteId[]
  readonly files: readonly string[]
}

/** `home` is a note's id or a file's path. */
type Change = (yaml: string, home: string) => string

/** The bases of older renames can no longer be restored. */
export const restorableMax = 20

export class BaseRenames {
  readonly #ports: BaseRenamesPorts
  /** For each rename, the former YAML by its home and the new one. */
  readonly #former = new Map<string, ReadonlyMap<string, string>>()

  constructor(ports: BaseRenamesPorts) {
    this.#ports = ports
  }

  /** The link index must have been read since the start. */
  async follow(change: NameChange): Promise<void> {
    const renamed = (name: string): string => renamedName(name, change, isSameName)
    const former = await this.#rename(this.#bases(), change.what, renamed)
    this.#former.delete(keyOf(change))
    this.#former.set(keyOf(change), former)
    for (const old of [...this.#former.keys()].slice(0, -restorableMax)) this.#former.delete(old)
  }

  /** Takes `follow` back in the bases that have not changed since. The reverse rename would not undo a merge. */
  async restore(change: NameChange): Promise<void> {
    const former = this.#former.get(keyOf(change))
    this.#former.delete(keyOf(change))
    if (!former?.size) return
    await this.#change(this.#bases(), (yaml, home) => former.get(`${home}\n${yaml}`) ?? yaml)
  }

  /** A link in a base that meant one of the notes, and no longer finds it by its name, gets the new one. */
  async followNotes({ notes, before, after }: Renaming): Promise<void> {
    const ids = new Set(notes.map(({ id }) => id))
    const from = { id: '', source: notes[0]?.source ?? '', folder: '' }
    await this.#rename(this.#bases(), 'note', (name) => {
      const like = { form: 'wiki', name } as const
      const meant = before.resolve(from, like)
      const note =
        meant && meant.by !== 'alias' && ids.has(meant.note.id) && after.get(meant.note.id)
      if (!note || reaches(after, from, like, note)) return name
      return name.includes('/')
        ? pathLink(after, from, note, { like, ending: '' })
        : wikiLinkTo(after, from, note)
    })
  }

  #bases(): Bases {
    const { links, attachments } = this.#ports
    return {
      notes: [...links.index.all()]
        .filter(({ text, trashed }) => text?.hasBase && !trashed)
        .map(({ names }) => names.id),
      files: [...attachments.records()]
        .filter((record) => record.state === 'active' && isBase(record))
        .map(addressOf),
    }
  }

  async #rename(bases: Bases, what: Named, renamed: (name: string) => string) {
    const former = new Map<string, string>()
    if (bases.notes.length + bases.files.length === 0) return former
    const { renamedInBase } = await import('../../logic/evaluator/renamed-names.ts')
    await this.#change(bases, (yaml, home) => {
      const after = renamedInBase(yaml, what, renamed)
      if (after !== yaml) former.set(`${home}\n${after}`, yaml)
      return after
    })
    return former
  }

  async #change({ notes, files }: Bases, change: Change): Promise<void> {
    const { links, warn } = this.#ports
    const slice = links.slices()
    const inNote = async (id: NoteId) => {
      const editsIn = (text: string) => baseFenceEdits(text, (yaml) => change(yaml, id))
      if (editsIn((await links.notes.text(id)) ?? '').length === 0) return ok(null)
      const edit: Edit = (document, at) =>
        keepingDate(document, withTextEdits(document, editsIn(document.text), at), at)
      return links.write(id, edit)
    }
    const inFile = async (path: string) => {
      const file = await readText(this.#ports, path)
      const text = file.kind === 'text' ? change(file.text, path) : ''
      if (file.kind !== 'text' || text === file.text) return ok(null)
      return replaceText(this.#ports, { path, text, baseHash: file.hash })
    }
    for (const write of [
      ...notes.map((id) => () => inNote(id)),
      ...files.map((path) => () => inFile(path)),
    ]) {
      const written = await write().catch(warn)
      if (written?.ok === false) warn(written.error.message)
      await slice()
    }
  }
}

function keyOf({ what, from, to }: NameChange): string {
  return JSON.stringify([what, from, to])
}
