/** The files and attachments of an import that wait until its listing is complete, because they may have moved or have twins. */
import { type FileRecord, sourceOf } from '../../../../src-shared/files/file.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import type { Converted } from '../../../core/note-files/reading/note-metadata.ts'
import type { Content } from '../../../storage/contents/contents.ts'
import type { Address } from './attachment-importer.ts'
import type { HeldFile } from './file-matcher.ts'
import type { Claim, Identity } from './keyed-notes.ts'
import type { KnownFile } from './known-files.ts'
import { toOriginPath, type Vault } from './vaults.ts'

/** In UTF-16 units. Beyond it a Markdown file is read again when it is needed, and a converted note is matched by its key or path at once. */
export const heldLengthMax = 16 * 1024 * 1024

export interface HeldNote extends HeldFile, Omit<KnownFile, 'text'> {
  readonly converted: Converted | undefined
  /** Only of a note with a key. */
  readonly claim?: Claim
  /** In place of `claim`, if the note waits only for the targets of its links. */
  readonly identity?: Identity
}

export function isKeyed(held: HeldNote): held is HeldNote & { readonly claim: Claim } {
  return held.claim !== undefined
}

export interface HeldAttachment {
  readonly path: string
  readonly content: Content
  readonly modifiedAt?: string | undefined
  readonly named: Address
  /** A manifest or another app has given it its name. */
  readonly isFixed: boolean
  /** Another attachment has its name, so `named` has one that is new. */
  readonly hasNewName?: boolean
}

/** A file that is as at its last import. Its links change if their attachments or twins get other paths. */
interface UnchangedNote extends HeldNote {
  readonly note: KnownNote
}

export class HeldItems {
  readonly notes: HeldNote[] = []
  readonly attachments: HeldAttachment[] = []
  readonly unchanged: UnchangedNote[] = []
  /** Whether all notes so far that may link to an attachment are here. */
  hasAllLinks = true
  /** Unchanged texts have room of their own, so that they take none from the files that cannot be matched yet. */
  readonly #lengths = { changed: 0, unchanged: 0 }

  /** False if there is no room for it. */
  hold(
    { text, ...file }: KnownFile & Pick<HeldNote, 'claim' | 'identity'>,
    converted: Converted | undefined,
    reread: (() => Promise<string>) | undefined,
    isUnchanged = false,
  ): boolean {
    const read = this.#keep(text, isUnchanged ? 'unchanged' : 'changed') ?? reread
    if (read === undefined) return false
    this.notes.push({ ...file, converted, text: read })
    return true
  }

  /** For an import with a listing. */
  holdUnchanged(
    { text, ...file }: KnownFile,
    note: KnownNote,
    converted: Converted | undefined,
    reread: (() => Promise<string>) | undefined,
  ): void {
    if (!/\][(:]|\[\[|<\w/.test(text)) return
    const read = this.#keep(text, 'unchanged') ?? reread
    if (read === undefined) this.hasAllLinks = false
    else this.unchanged.push({ ...file, note, converted, text: read })
  }

  /** Null if the text does not fit. */
  #keep(text: string, room: 'changed' | 'unchanged'): (() => Promise<string>) | null {
    if (this.#lengths[room] + text.length > heldLengthMax) return null
    this.#lengths[room] += text.length
    return async () => text
  }
}

/** The addresses that a file of the import may have: in each of the vaults, and then its own. */
export function addressesIn(vaults: readonly Vault[], own: Address): [Address, ...Address[]] {
  const [first = own, ...rest] = vaults.map((vault) => ({
    source: vault.source,
    path: toOriginPath(vault, own.path),
  }))
  return [first, ...rest, own]
}

/** Files without a source may have been added in Quire. */
export function isInVaults(vaults: readonly Vault[], { source, path }: FileRecord): boolean {
  return vaults.some(
    (vault) =>
      source !== '' && source === sourceOf(vault.source) && path.startsWith(vault.inOrigin),
  )
}
