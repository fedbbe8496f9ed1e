/** How the paths of an import relate to the origins of existing notes. Some zips contain their top folder, and some only its contents. */
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { mirrorSource } from '../../../logic/matching/mirrored-files.ts'

/** An import that has all files of a folder or archive, so that a file that it lacks is gone. */
export interface Listing {
  /** The folder of an archive that holds all its files; "" if there is none. */
  readonly top: string
  /** It has the settings folder of Obsidian. */
  readonly isVault?: boolean
}

/** The notes of one earlier import, or of the mirror, that may come from the same folder as this import. */
export interface Vault {
  readonly source: string
  /** The start that only the files' paths have, and the one that only the origins' paths have. With its `/`, or "". */
  readonly inFile: string
  readonly inOrigin: string
  /** It has this import's name. Otherwise only its notes can show that it is the same folder. */
  readonly isNamed: boolean
}

/** Roam names each zip after its time, and not after its graph. */
const datedExport = /^Roam-Export-\d+$/

export class Vaults {
  readonly #source: string
  readonly #top: string
  readonly #all = new Map<string, Vault>()

  constructor(source: string, { top }: Listing) {
    this.#source = source
    this.#top = top === '' ? '' : `${top}/`
  }

  /** Notes of one vault get the same object. A note that was written in Quire can have a file only in the mirror. */
  of(origin: Origin | null, currentPath: string): Vault | null {
    const source = origin?.imported.source ?? mirrorSource
    return this.at({ source, path: origin?.path ?? currentPath })
  }

  at({ source, path }: VaultPath): Vault | null {
    const found = this.#find(source, path)
    if (found === null) return null
    const key = JSON.stringify(found)
    if (!this.#all.has(key)) this.#all.set(key, found)
    return this.#all.get(key) ?? null
  }

  #find(source: string, path: string): Vault | null {
    const own = this.#source
    const top = this.#top
    const vault = { source, inFile: '', inOrigin: '', isNamed: false }
    if (`${source}/` === top) return { ...vault, inFile: top, isNamed: true }
    if (source === own) return { ...vault, isNamed: own !== '' }
    if (datedExport.test(source) && datedExport.test(own)) return vault
    if (top !== '' && path.startsWith(top)) return vault
    if (own === '' || source === mirrorSource) return { ...vault, inFile: top }
    if (path.startsWith(`${own}/`)) return { ...vault, inOrigin: `${own}/` }
    return source === '' ? { ...vault, inFile: top } : null
  }
}

/** A path of the vault's notes as a path of the import. */
export function toFilePath({ inFile, inOrigin }: Vault, path: string): string {
  return inFile + withoutStart(path, inOrigin)
}

export function toOriginPath({ inFile, inOrigin }: Vault, path: string): string {
  return inOrigin + withoutStart(path, inFile)
}

export function withoutStart(path: string, start: string): string {
  return path.startsWith(start) ? path.slice(start.length) : path
}
