import { setImmediate as turn } from 'node:timers/promises'
import type { DataNotesOption } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, homeOf, type LinkHome } from '../../../src-shared/files/links.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { DerivedCache } from '../../core/derived/derived-cache.ts'
import type { StateMachine } from '../../core/state/machine.ts'

/** A note's text, or the links in it if they are known. */
export type LinkingText = { readonly id: NoteId; readonly home: LinkHome } & (
  | { readonly text: string }
  | { readonly links: readonly string[] }
)

/** Other calls get a turn after this much text is read, in UTF-16 units. */
const turnLength = 65_536
/** Resolving a known link takes as long as reading this much text. */
const linkLength = 32

/** Maps each file to the notes that link to it, in the given order. */
export async function mentionsOf(
  files: Iterable<FileRecord>,
  order: readonly NoteId[],
  notes: AsyncIterable<LinkingText>,
): Promise<ReadonlyMap<FileRecord, readonly NoteId[]>> {
  // The files as they are now, so that one that is added meanwhile does not look unused.
  const notesOf = new Map<FileRecord, NoteId[]>(Array.from(files, (record) => [record, []]))
  if (notesOf.size === 0) return notesOf
  const names = new FileNames(notesOf.keys())
  let length = 0
  for await (const note of notes) {
    const { id, home } = note
    const used =
      'text' in note
        ? names.filesUsedBy(note.text, home)
        : new Set(note.links.flatMap((link) => names.find(link, home) ?? []))
    for (const record of used) notesOf.get(record)?.push(id)
    length += 'text' in note ? note.text.length : note.links.length * linkLength
    if (length < turnLength) continue
    length = 0
    await turn()
  }
  const positions = new Map(order.map((id, at) => [id, at]))
  for (const ids of notesOf.values())
    ids.sort((a, b) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0))
  return notesOf
}

interface LinkingParts {
  readonly attachments: Pick<Attachments, 'records' | 'links'>
  readonly machine: Pick<StateMachine, 'state'>
  readonly derived: Pick<DerivedCache, 'texts'>
}

/**
 * An evicted note knows its links, unless they name no file ending that starts with an ASCII letter or digit. Those of a loaded one are
 * known once it is scanned.
 */
export async function* linkingTexts(
  { attachments, machine, derived }: LinkingParts,
  ids: readonly NoteId[],
  homeOf: (id: NoteId) => LinkHome,
): AsyncIterable<LinkingText> {
  const areEndingsUsual = [...attachments.records()].every(({ path }) =>
    /\.[a-z\d][^./]*$/i.test(path),
  )
  const unknown: NoteId[] = []
  for (const id of ids) {
    const key = derived.texts.inMemory(id)?.key
    const note = key === undefined ? machine.state.notes.get(id) : undefined
    const stored = note === undefined || isLoaded(note) ? null : note.body.fileLinks
    const links = key === undefined ? stored : attachments.links.knownIn(id, key)
    if (links === null || (links.length === 0 && !areEndingsUsual)) unknown.push(id)
    else if (links.length > 0) yield { id, links, home: homeOf(id) }
  }
  for await (const { id, text, dataKind } of derived.texts.each(unknown))
    yield { id, text: asMarkdown(dataKind, text), home: homeOf(id) }
}

/** Maps the path of each file to the paths of the canvases that show it. With `dataNotes`, canvases that are notes are left out. */
export async function canvasesShowing(
  attachments: Pick<Attachments, 'canvases' | 'names'>,
  noteHome: (id: NoteId) => LinkHome,
  { dataNotes }: DataNotesOption,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const uses = new Map<string, string[]>()
  for (const { record, links } of await attachments.canvases.all()) {
    const { source, path: canvasPath, note } = record
    if (dataNotes && note !== undefined) continue
    const home = note === undefined ? homeOf(source, canvasPath) : noteHome(note)
    const files = links().flatMap((link) => attachments.names.find(link, home) ?? [])
    for (const path of new Set(files.map(addressOf))) {
      if (path !== addressOf(record)) uses.set(path, [...(uses.get(path) ?? []), addressOf(record)])
    }
  }
  return uses
}
