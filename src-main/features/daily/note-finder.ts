/** Finds daily or weekly notes, and their template. Each choice is the same on every device. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isLiveMarkdown, isTemplate, isUsualTemplate } from '../../../src-shared/daily/templates.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { Period, PeriodicSetting } from '../../../src-shared/ipc/periodic.ts'
import { namesOf, pathOf } from '../../../src-shared/links/note-names.ts'
import { movedAwayField } from '../../../src-shared/notes/edited-in-trash.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { type WeekRule, weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { notesByNotebook } from '../../core/notes/reading/note-lists.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { PeriodicNotes, periodicNoteId } from '../../logic/periodic/periodic-notes.ts'
import {
  hasRecords,
  recordOf,
  recordsIn,
  type SettingRecord,
} from '../../logic/periodic/setting-records.ts'

/** What daily notes need of the current membership. */
export interface DailyPorts {
  readonly clock: Clock
  readonly view: Pick<NotesView, 'all' | 'groupings' | 'summary' | 'metadata'>
  readonly documents: Pick<Documents, 'isIdTaken'>
  readonly links: Pick<IndexedNotes, 'notes' | 'slices'>
  writes(): Writes
}

/** Notes in Trash count too. */
export function allRecords({ view }: DailyPorts): readonly SettingRecord[] {
  const copies = view.groupings.get<FieldMap>('periodic settings', {
    rowsOf: (id) =>
      Object.entries(view.metadata(id)?.fields ?? {})
        .map(([field, value]) => ({ [field]: value }))
        .filter(hasRecords),
    keyOf: (record) => JSON.stringify(record),
    compare: () => 0,
  })
  return recordsIn(Array.from(copies.groups().values(), ([first = {}]) => first))
}

export function periodicNotesOf(ports: DailyPorts, period: Period): PeriodicNotes {
  return new PeriodicNotes(period, allRecords(ports))
}

/** Without a setting, the first weekly note fixes its region's weeks for all devices. Any setting that a user saves goes before. */
export function weeklyNotes(ports: DailyPorts, region: WeekRule | undefined): PeriodicNotes {
  const records = allRecords(ports)
  const periodic = new PeriodicNotes('week', records)
  if (periodic.isSet) return periodic
  const weeks = records[0]?.setting.weeks ?? region ?? weeksOfRegion(userRegion())
  return new PeriodicNotes('week', [recordOf({ ...periodic.setting, weeks }, 0), ...records])
}

/** The id that the note with this key has, or would get. It skips notes that were purged, or moved to another collection. */
export function ownId({ view, documents }: DailyPorts, period: Period, key: string): NoteId {
  for (let attempt = 0; ; attempt++) {
    const id = periodicNoteId(period, key, attempt)
    if (!documents.isIdTaken(id)) return id
    const note = view.summary(id)
    const isMovedAway = note?.trashed && view.metadata(id)?.fields[movedAwayField] === true
    if (note !== null && !isMovedAway) return id
  }
}

type TitledNote = Pick<
  NoteSummary,
  'id' | 'title' | 'notebook' | 'trashed' | 'dataKind' | 'hasFileName'
>

/** By which links find the note: an imported one has its file's name, whatever its title is. */
export function linkPathOf({ view }: DailyPorts, { id, title }: TitledNote): string {
  const metadata = view.metadata(id)
  return metadata === null ? title : pathOf(namesOf({ ...metadata, id, title }))
}

/** Null: the note is not named after a day, or a week. */
export function keyOfNote(
  ports: DailyPorts,
  periodic: PeriodicNotes,
  note: TitledNote,
): string | null {
  if (!isLiveMarkdown(note)) return null
  // A slash in a title nests nothing.
  const titled = pathOf({ folder: note.notebook ?? '', name: note.title.replaceAll('/', '|') })
  const linked = periodic.isSet && note.hasFileName ? linkPathOf(ports, note) : titled
  const key =
    periodic.keyIn(linked, note.id) ?? (linked === titled ? null : periodic.keyIn(titled, note.id))
  return key === null || isTemplate(note) ? null : key
}

interface Named extends Placed {
  readonly key: string
}

/** By key. Of several notes for one, that in the notebook of the setting goes first. Use it within this turn. */
export async function namedNotes(
  ports: DailyPorts,
  periodic: PeriodicNotes,
): Promise<ReadonlyMap<string, readonly Named[]>> {
  const named = ports.view.groupings.get<Named>(`notes of a ${periodic.setting.period}`, {
    version: periodic.version,
    rowsOf: (id) => {
      const note = ports.view.summary(id)
      const key = note && keyOfNote(ports, periodic, note)
      return note === null || key === null ? [] : [{ id, key, notebook: note.notebook }]
    },
    keyOf: ({ key }) => key,
    compare: preferring(periodic.setting.notebook),
  })
  return (await named.prepare(ports.links.slices())).groups()
}

/** Returns a test for a note from elsewhere: whether it is named after a day or a week that has a note here, or that is not over. */
export async function takesPeriodTest(ports: DailyPorts): Promise<(note: TitledNote) => boolean> {
  const today = localTimeOf(new Date(ports.clock.wall())).date
  const periods = new Map<PeriodicNotes, ReadonlySet<string>>()
  for (const periodic of [periodicNotesOf(ports, 'day'), weeklyNotes(ports, undefined)])
    periods.set(periodic, new Set((await namedNotes(ports, periodic)).keys()))
  return (note) =>
    periods.entries().some(([periodic, keys]) => {
      const key = keyOfNote(ports, periodic, note)
      return key !== null && (keys.has(key) || key >= periodic.names.keyOf(today))
    })
}

export function templateOf(
  ports: DailyPorts,
  { period, notebook, template }: PeriodicSetting,
): NoteSummary | null {
  const { view } = ports
  const chosen =
    template === null ? null : view.summary(presentId(template, (id) => view.summary(id) !== null))
  if (chosen !== null && isLiveMarkdown(chosen)) return chosen
  const usual = templateIds(ports)
    .flatMap((id) => view.summary(id) ?? [])
    .filter((note) => isUsualTemplate(note, period))
  // The empty one that was made to hold the settings gives way to any other.
  const holder = ownId(ports, period, 'template')
  const others = usual.filter(({ id, preview }) => id !== holder || preview !== '')
  return others.sort(preferring(notebook))[0] ?? usual[0] ?? null
}

function templateIds({ view }: DailyPorts): readonly NoteId[] {
  return [...notesByNotebook(view).groups().values()]
    .filter(([note]) => isTemplate({ notebook: note?.notebook ?? null, trashed: false }))
    .flatMap((notes) => notes.map(({ id }) => id))
}

type Placed = Pick<NoteSummary, 'id' | 'notebook'>

function preferring(home: string | null): (a: Placed, b: Placed) => number {
  const rank = ({ notebook }: Placed): number =>
    Number(home === null ? notebook !== null : !isInNotebook(notebook, home))
  return (a, b) => rank(a) - rank(b) || (a.id <= b.id ? -1 : 1)
}
