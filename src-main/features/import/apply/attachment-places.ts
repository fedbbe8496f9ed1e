/**
 * [I48] Exporters number attachments anew, and people reuse their names. So a changed attachment replaces the one at its path only if
 * nothing shows that they are two. Otherwise it is the stored one with its content, or gets a name of its own.
 */

import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { addHashSuffix } from '../../../../src-shared/files/choosing.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { nameKey, type VaultPath } from '../../../../src-shared/markdown/paths.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import { attachmentPath } from '../text/note-paths.ts'
import type { HeldAttachment } from './held-items.ts'
import { toFilePath, type Vault } from './vaults.ts'

/** Null for a file or a note from another folder than this import's. */
export type VaultFinder = (place: VaultPath) => Vault | null

/** A stored attachment at one of its paths, as a path of this import. */
interface Stored {
  readonly path: string
  readonly hash: string
  /** The path that it has now, if it was renamed in Quire. */
  readonly renamedTo?: string
}

/** What is known of the import's notes that link to an attachment. */
export interface Linkers {
  /** The paths of the stored attachments that their notes in Quire link to. Twins add none, because their paths name no note. */
  readonly shown: readonly string[]
  /** The path of one that is a twin. */
  readonly twin: string | undefined
  /** A note that this import lacks shows the stored attachment at its path too. */
  readonly isShared: boolean
}

export class AttachmentPlaces {
  /** By `nameKey`, like all paths here. */
  readonly #byPath = new Map<string, Stored[]>()
  readonly #pathsByHash = new Map<string, string[]>()
  /** By the contents that were replaced, so that an import takes no replacement back. */
  readonly #pathsByFormerHash = new Map<string, string[]>()
  /** The hash of each of the import's attachments. */
  readonly #incoming = new Map<string, string>()
  /** The contents that the import has under a name that they don't have here. */
  readonly #arriving = new Set<string>()

  constructor(
    records: Iterable<FileRecord>,
    vaultOf: VaultFinder,
    incoming: readonly HeldAttachment[],
  ) {
    const renamed: Stored[] = []
    for (const record of records) {
      const vault = record.note === undefined ? vaultOf(record) : null
      if (vault === null) continue
      const { hash, formerPaths = [] } = record
      const path = toFilePath(vault, record.path)
      const original = originalPathOf(path)
      if (original === null) this.#add({ path, hash })
      else pushTo(this.#pathsByFormerHash, hash, original)
      for (const former of formerPaths)
        renamed.push({ path: toFilePath(vault, former), hash, renamedTo: path })
    }
    for (const each of renamed) if (!this.#byPath.has(nameKey(each.path))) this.#add(each)
    for (const { named, content } of incoming) {
      this.#incoming.set(nameKey(named.path), content.hash)
      if (content.size > 0 && !this.#has(named.path, content.hash)) this.#arriving.add(content.hash)
    }
  }

  get storedPaths(): readonly string[] {
    return [...this.#byPath.values()].flat().map(({ path }) => path)
  }

  /** False if it keeps its path, whichever notes link to it. */
  mayMove({ named: { path }, content: { hash } }: HeldAttachment): boolean {
    const isKnown = this.#pathsByHash.has(hash) || this.#pathsByFormerHash.has(hash)
    return !this.#has(path, hash) && (isKnown || this.#byPath.has(nameKey(path)))
  }

  /** `linkers`: null if no note links to it. `isNew`: no stored attachment has that path. */
  placeOf(held: HeldAttachment, linkers: Linkers | null): { path: string; isNew: boolean } {
    const { named, content } = held
    const path = isEditedInQuire({ ...named, ...content })
      ? this.#canvasPathOf(named.path, content.hash)
      : this.#pathOf(named.path, content.hash, linkers)
    return { path, isNew: !this.#byPath.has(nameKey(path)) }
  }

  #pathOf(path: string, hash: string, linkers: Linkers | null): string {
    const { shown = [], twin, isShared = false } = linkers ?? {}
    const hasTwin = twin !== undefined
    const isShown = (other: string): boolean => shown.some((each) => isSamePath(each, other))
    const isAlike = (other: string): boolean => lettersOf(other, hash) === lettersOf(path, hash)
    const replaced = (this.#pathsByFormerHash.get(hash) ?? []).filter(
      (each) => isShown(each) || (hasTwin && isAlike(each)),
    )
    const equal = [...(this.#pathsByHash.get(hash) ?? []), ...replaced]
    if (equal.some((each) => isSamePath(each, path))) return path
    const taken = this.#byPath.get(nameKey(path)) ?? []
    if (taken.length === 0) {
      // Any other file that comes under a free name was moved or copied, and gets that name.
      const isRenumbered = (each: string): boolean =>
        hasTwin || each.includes(suffixOf(hash)) || (this.#incomingAt(each) ?? hash) !== hash
      return equal.find((each) => isAlike(each) && isRenumbered(each)) ?? path
    }
    const hasMovedHere = equal.length > 0 && equal.every((each) => this.#incomingAt(each) !== hash)
    const hasMovedAway = taken.some((each) => this.#arriving.has(each.hash) || this.#hasLeft(each))
    const isOwn = linkers === null || (isShown(path) && !isShared)
    if (isOwn && !hasMovedHere && !hasMovedAway) return path
    // Twins are told apart by their words, so the link must not keep all of another twin's.
    const unique = hasTwin
      ? joinPath(folderOf(twin), attachmentPath(hash, fileNameOf(path)))
      : withHashSuffix(path, hash)
    const own = [unique, ...shown].find((each) => equal.some((other) => isSamePath(each, other)))
    return own ?? equal.find(isAlike) ?? equal[0] ?? unique
  }

  /** For a canvas or a view spec that is an attachment. Its content says little, because it is edited on both sides. */
  #canvasPathOf(path: string, hash: string): string {
    const taken = this.#byPath.get(nameKey(path)) ?? []
    return taken.some((each) => this.#hasLeft(each)) ? withHashSuffix(path, hash) : path
  }

  /** Whether it was renamed in Quire, and the import has its new name too. */
  #hasLeft({ renamedTo }: Stored): boolean {
    return renamedTo !== undefined && this.#incomingAt(renamedTo) !== undefined
  }

  #incomingAt(path: string): string | undefined {
    return this.#incoming.get(nameKey(path))
  }

  #has(path: string, hash: string): boolean {
    return this.#byPath.get(nameKey(path))?.some((each) => each.hash === hash) ?? false
  }

  #add(stored: Stored): void {
    pushTo(this.#byPath, nameKey(stored.path), stored)
    pushTo(this.#pathsByHash, stored.hash, stored.path)
  }
}

function isSamePath(one: string, other: string): boolean {
  return nameKey(one) === nameKey(other)
}

function withHashSuffix(path: string, hash: string): string {
  return joinPath(folderOf(path), addHashSuffix(fileNameOf(path), hash))
}

function suffixOf(hash: string): string {
  return addHashSuffix('', hash)
}

/** The file's name without any counter or hash suffix. */
function lettersOf(path: string, hash: string): string {
  return nameKey(fileNameOf(path).replace(suffixOf(hash), '')).replace(/\P{L}/gu, '')
}
