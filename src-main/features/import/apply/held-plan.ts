/** Decides, once an import's listing is complete, which note each waiting file is, and where it and the waiting attachments go. */
import type { VaultPath } from '../../../../src-shared/markdown/paths.ts'
import { turns } from '../turns.ts'
import { type AttachmentPorts, placeAttachments } from './attachment-plan.ts'
import type { ChangedPaths } from './changed-paths.ts'
import type { FileMatcher, Matched } from './file-matcher.ts'
import { addressesIn, type HeldItems, type HeldNote, isKeyed } from './held-items.ts'
import type { Identity, KeyedNotes } from './keyed-notes.ts'
import type { TwinPlaces } from './twin-places.ts'

interface Ports extends AttachmentPorts {
  readonly keyed: KeyedNotes
  readonly matcher: FileMatcher
  readonly places: TwinPlaces
}

interface PlannedNote {
  readonly held: HeldNote
  /** Only of a note with a key. */
  readonly identity: Identity | undefined
  readonly match: Matched
  readonly place: VaultPath
}

interface Plan {
  readonly notes: readonly PlannedNote[]
  readonly attachmentPaths: ChangedPaths
}

/** Takes the notes out of `items`, and renames its attachments. `rejected`: the paths of files that were not read. */
export async function planHeld(
  ports: Ports,
  items: HeldItems,
  rejected: readonly string[],
): Promise<Plan> {
  const twins = new Set(ports.matcher.numbered.twinsAmong(items.notes.filter(isKeyless)))
  // This comes before the matching, because a note whose pictures were renumbered then has the text of its last import again.
  const attachmentPaths = await placeAttachments(ports, items, twins)
  const notes = await relinkAll(items.notes.splice(0), attachmentPaths)
  return { notes: await planNotes(ports, notes, rejected), attachmentPaths }
}

async function planNotes(
  { keyed, matcher, places }: Ports,
  notes: readonly HeldNote[],
  rejected: readonly string[],
): Promise<readonly PlannedNote[]> {
  const { numbered } = matcher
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
  const identityOf = (held: HeldNote) => (isKeyed(held) ? identities.get(held) : held.identity)
  // All renamed notes leave their paths first, because another may take one.
  for (const held of notes) {
    const identity = identityOf(held)
    if (identity !== undefined) places.leave(held, identity)
  }
  return notes.map((held) => {
    const identity = identityOf(held)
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

async function relinkAll(notes: readonly HeldNote[], paths: ChangedPaths): Promise<HeldNote[]> {
  const relinked: HeldNote[] = []
  const slice = turns()
  for (const note of notes) {
    relinked.push(await paths.relink(note))
    await slice()
  }
  return relinked
}
