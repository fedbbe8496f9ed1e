/** [I21] An attachment that is named after a twin is numbered anew with it. So it is known by its content, and replaces none. */

import { pushTo } from '../../../../src-shared/base/collections.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/base/paths.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { nameKey } from '../../../../src-shared/markdown/paths.ts'
import { joinPath, stemOf } from '../../../../src-shared/notes/file-path.ts'
import { attachmentPath, isAttachmentPath } from '../text/note-paths.ts'
import { type ChangedPaths, placeKey } from './changed-paths.ts'
import type { HeldAttachment, HeldNote } from './held-items.ts'
import { toFilePath, type Vaults } from './vaults.ts'

export class TwinAttachments {
  /** The `nameKey` of each stored file, as a path of this import. */
  readonly #taken = new Set<string>()
  /** Also by the contents that were replaced, so that an import takes no replacement back. */
  readonly #pathsByHash = new Map<string, string[]>()

  constructor(records: Iterable<FileRecord>, vaults: Vaults) {
    for (const record of records) {
      const vault = vaults.at(record)
      if (vault === null) continue
      const path = toFilePath(vault, record.path)
      this.#taken.add(nameKey(path))
      pushTo(this.#pathsByHash, record.hash, originalPathOf(path) ?? path)
    }
  }

  /** The attachments with the names that they get. Those that differ are added to `paths`. */
  async rename(
    attachments: readonly HeldAttachment[],
    twins: readonly HeldNote[],
    paths: ChangedPaths,
  ): Promise<readonly HeldAttachment[]> {
    const linkedBy = new Map<string, HeldNote[]>()
    for (const twin of twins)
      for (const { target } of await paths.linksIn(twin, await twin.text()))
        pushTo(linkedBy, target, twin)
    return attachments.map((held) => {
      const { named, content, isFixed } = held
      const owner = linkedBy.get(placeKey(named))?.find((twin) => isNamedAfter(named.path, twin))
      if (!owner || isFixed || isEditedInQuire({ ...named, ...content })) return held
      const path = this.#pathFor(named.path, content.hash, owner)
      paths.set(named, path)
      return { ...held, named: { ...named, path } }
    })
  }

  #pathFor(path: string, hash: string, owner: HeldNote): string {
    const equal = this.#pathsByHash.get(hash) ?? []
    if (equal.some((each) => nameKey(each) === nameKey(path))) return path
    const stored = equal.find((each) => lettersOf(each) === lettersOf(path))
    if (stored !== undefined) return stored
    if (!this.#taken.has(nameKey(path))) return path
    return joinPath(folderOf(owner.path), attachmentPath(hash, fileNameOf(path)))
  }
}

/** The file's name without any counter. */
function lettersOf(path: string): string {
  return nameKey(fileNameOf(path)).replace(/\P{L}/gu, '')
}

/** `Bill (2)_files/scan.png`, `Bill 2.png`, or a path that an importer has made of the note's. */
function isNamedAfter(path: string, note: HeldNote): boolean {
  const stem = nameKey(stemOf(note.path))
  return isAttachmentPath(path) || `/${nameKey(path)}`.includes(`/${stem}`)
}
