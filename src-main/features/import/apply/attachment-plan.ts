/** Finds the notes that link to an import's waiting attachments, and gives each attachment its path [I48]. */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import { FileNames, homeOf } from '../../../../src-shared/files/links.ts'
import { nameKey } from '../../../../src-shared/markdown/paths.ts'
import { type NoteTexts, versionsOf } from '../../../core/note-files/reading/known-note.ts'
import { mirrorSource } from '../../../logic/matching/mirrored-files.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { turns } from '../turns.ts'
import { AttachmentPlaces, type Linkers, type VaultFinder } from './attachment-places.ts'
import { ChangedPaths, placeKey } from './changed-paths.ts'
import type { FileMatcher } from './file-matcher.ts'
import type { HeldItems, HeldNote } from './held-items.ts'
import type { KnownFiles } from './known-files.ts'
import { toFilePath, type Vaults } from './vaults.ts'

export interface AttachmentPorts {
  readonly source: string
  readonly known: KnownFiles
  readonly matcher: Pick<FileMatcher, 'hasFound'>
  readonly texts: NoteTexts
  readonly vaults: Vaults
  readonly records: Iterable<FileRecord>
  readonly offload: Offload
}

/** Renames the attachments in `items`, and returns the paths that have changed. */
export async function placeAttachments(
  ports: AttachmentPorts,
  items: HeldItems,
  twins: ReadonlySet<HeldNote>,
): Promise<ChangedPaths> {
  const incoming = items.attachments.filter(({ isFixed }) => !isFixed)
  if (incoming.length === 0) return new ChangedPaths(ports.offload)
  const notes = [...items.notes, ...items.unchanged]
  const vaultOf = vaultFinder(ports, notes)
  const places = new AttachmentPlaces(ports.records, vaultOf, incoming)
  const movable = new Set(incoming.filter((held) => places.mayMove(held)))
  if (movable.size === 0) return new ChangedPaths(ports.offload)
  const paths = new ChangedPaths(ports.offload, indexOf(incoming.map(({ named }) => named)))
  const linkedBy = await findLinkers(notes, paths)
  const stored = indexOf(places.storedPaths.map((path) => ({ source: '', path })))
  const shownBy = new Map<HeldNote, readonly string[]>()
  const ofMissing = await findShownByMissing(ports, notes, stored, vaultOf)
  const linkersOf = async (path: string, linking: readonly HeldNote[]): Promise<Linkers> => {
    for (const note of linking) {
      if (!shownBy.has(note) && !twins.has(note))
        shownBy.set(note, await findShown(ports, note, stored))
    }
    const shown = linking.flatMap((note) => shownBy.get(note) ?? [])
    const twin = linking.find((note) => twins.has(note))?.path
    return { shown, twin, isShared: ofMissing.has(nameKey(path)) }
  }
  for (const [at, held] of items.attachments.entries()) {
    const linking = linkedBy.get(placeKey(held.named))
    // A note that did not wait may link to it, and would lose it.
    if (!movable.has(held) || (linking === undefined && !items.hasAllLinks)) continue
    const linkers = linking ? await linkersOf(held.named.path, linking) : null
    const { path, isNew } = places.placeOf(held, linkers)
    if (path === held.named.path) continue
    paths.set(held.named, path)
    items.attachments[at] = { ...held, named: { ...held.named, path }, hasNewName: isNew }
  }
  return paths
}

/** The notes are not matched yet, so an earlier import counts as this folder's if it has its name, or a note at one of its paths. */
function vaultFinder(
  { source, known, vaults }: AttachmentPorts,
  notes: readonly HeldNote[],
): VaultFinder {
  const namesakes = notes.flatMap((note) => [...known.at(note)])
  const shared = new Set(namesakes.map(({ origin, path }) => origin && vaults.of(origin, path)))
  return (place) => {
    const vault = vaults.at(place)
    if (vault === null || vault.source === source) return vault
    return vault.source !== mirrorSource && (vault.isNamed || shared.has(vault)) ? vault : null
  }
}

/** By the `placeKey` of each link's target. */
async function findLinkers(
  notes: readonly HeldNote[],
  paths: ChangedPaths,
): Promise<ReadonlyMap<string, readonly HeldNote[]>> {
  const linkedBy = new Map<string, HeldNote[]>()
  const slice = turns()
  for (const note of notes) {
    for (const { target } of await paths.linksIn(note, await note.text()))
      pushTo(linkedBy, target, note)
    await slice()
  }
  return linkedBy
}

/** The stored attachments that the note at the file's path links to: first as it was imported, then as it is now. */
async function findShown(
  { known, texts }: AttachmentPorts,
  file: HeldNote,
  stored: FileNames,
): Promise<readonly string[]> {
  const shown: FileRecord[] = []
  for (const note of known.at(file)) {
    for (const text of await versionsOf(note, texts))
      shown.push(...stored.filesUsedBy(text, homeOf('', file.path)))
  }
  return shown.map(({ path }) => path)
}

/** The `nameKey` of each stored attachment that is linked from an imported note whose path this import lacks. */
async function findShownByMissing(
  { known, matcher, texts }: AttachmentPorts,
  files: readonly HeldNote[],
  stored: FileNames,
  vaultOf: VaultFinder,
): Promise<ReadonlySet<string>> {
  const present = new Set(files.flatMap((file) => [...known.at(file)]))
  const shown = new Set<string>()
  const slice = turns()
  for (const note of known.all) {
    const { id, origin } = note
    const vault = origin && vaultOf({ source: origin.imported.source, path: origin.path })
    if (origin === null || vault === null || present.has(note) || matcher.hasFound(note)) continue
    const home = homeOf('', toFilePath(vault, origin.path))
    for (const file of stored.filesUsedBy((await texts.text(id)) ?? '', home))
      shown.add(nameKey(file.path))
    await slice()
  }
  return shown
}

/** Resolves links among these paths as Quire will. */
function indexOf(files: readonly Pick<FileRecord, 'source' | 'path'>[]): FileNames {
  const blank = { hash: '', size: 0, type: '', client: '', at: '', changedAt: 0 }
  return new FileNames(
    files.map(({ source, path }) => ({ ...blank, source, path, state: 'active' })),
  )
}
