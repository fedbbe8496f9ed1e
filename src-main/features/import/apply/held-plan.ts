/** Decides, once an import's listing is complete, which note each waiting file is, and where it and the waiting attachments go. */
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { turns } from '../turns.ts'
import { ChangedPaths } from './changed-paths.ts'
import type { FileMatcher, Matched } from './file-matcher.ts'
import { addressesIn, type HeldItems, type HeldNote, isKeyed } from './held-items.ts'
import type { Identity, KeyedNotes } from './keyed-notes.ts'
import { TwinAttachments } from './twin-attachments.ts'
import type { TwinPlaces } from './twin-places.ts'
import type { Vaults } from './vaults.ts'

interface Ports {
  readonly keyed: KeyedNotes
  readonly matcher: FileMatcher
  readonly places: TwinPlaces
  readonly vaults: Vaults
  readonly records: Iterable<FileRecord>
  readonly offload: Offload
}

interface PlannedNote {
  readonly held: HeldNote
  /** Only of a note with a key. */
  readonly identity: Identity | undefined
  readonly match: Matched
  readonly place: VaultPath
}

/** Takes the notes out of `items`, and renames its attachments. `rejected`: the paths of files that were not read. */
export async function planHeld(
  ports: Ports,
  items: HeldItems,
  rejected: readonly string[],
): Promise<readonly PlannedNote[]> {
  const { keyed, matcher, places } = ports
  const { numbered } = matcher
  const notes = await withOwnAttachments(ports, items)
  const identities = await keyed.identifyRest(notes.filter(isKeyed))
  const keyless = notes.filter(isKeyless)
  const matches = await matcher.matchRest(keyless, rejected)
  for (const [file, match] of matches) {
    if (match === null || match === 'unsure') continue
    const { note, movedTo } = match
    if (movedTo !== null) places.move(note, movedTo)
    else if (numbered.isRenumbered(file, note)) places.paths.set(file, numbered.pathOf(note))
  }
  const twins = new Set(numbered.twinsAmong(keyless))
  return notes.map((held) => {
    const identity = isKeyed(held) ? identities.get(held) : held.identity
    const match = matches.get(held) ?? null
    if (identity !== undefined)
      return { held, identity, match, place: places.ofKeyed(held, identity, held.converted?.title) }
    const [place] = addressesIn(matcher.vaults, held)
    const isNewTwin = twins.has(held) && (match === null || match === 'unsure')
    return { held, identity, match, place: isNewTwin ? places.ofNew(held, place) : place }
  })
}

function isKeyless(held: HeldNote): boolean {
  return !isKeyed(held) && held.identity === undefined
}

/** This comes before the matching, because a renumbered twin then has the text of its last import again. */
async function withOwnAttachments(ports: Ports, items: HeldItems): Promise<readonly HeldNote[]> {
  const notes = items.notes.splice(0)
  const twins = ports.matcher.numbered.twinsAmong(notes.filter(isKeyless))
  if (twins.length === 0 || items.attachments.length === 0) return notes
  const paths = new ChangedPaths(ports.offload)
  const stored = new TwinAttachments(ports.records, ports.vaults)
  const renamed = await stored.rename(items.attachments, twins, paths)
  for (const [at, attachment] of renamed.entries()) items.attachments[at] = attachment
  const slice = turns()
  for (const [at, note] of notes.entries()) {
    notes[at] = await paths.relink(note)
    await slice()
  }
  return notes
}
