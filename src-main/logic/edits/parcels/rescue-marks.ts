/**
 * When a note is purged, the text of its uncommitted parcels is rescued into a new note. Marks ensure that this happens once [G13]: the
 * new note's field `rescued` names the last rescued parcel of each author, and so does its tombstone. A device that returns later with
 * the same parcels therefore adds nothing, whatever has happened to that note.
 */
import type { NoteCommand, SetField } from '../../../../src-shared/notes/replicated/command.ts'
import type { FieldValue } from '../../../../src-shared/notes/replicated/field-map.ts'

type Mark = Pick<NoteCommand, 'noteId' | 'client' | 'seq' | 'at'>

export const rescuedField = 'rescued'

/** As many marks as fit in a field. The oldest are dropped, so a device that returns late with their parcels rescues them again. */
export const rescueMarksMax = 40

/** The field's value once `commands` are rescued too. */
export function withMarks(value: FieldValue | undefined, commands: readonly Mark[]): string {
  const marks = new Map<string, Mark>()
  for (const mark of [...marksIn(value), ...commands].sort((a, b) => a.seq - b.seq)) {
    marks.set(`${mark.noteId}/${mark.client}`, mark)
  }
  return [...marks.values()]
    .sort((a, b) => Number(a.at > b.at) - Number(a.at < b.at))
    .slice(-rescueMarksMax)
    .map(({ noteId, client, seq, at }) => `${noteId}/${client}/${seq}/${at}`)
    .join(' ')
}

/** Those of `commands` that this field value does not mark as rescued. */
export function filterUnmarked<T extends Mark>(
  commands: readonly T[],
  value: FieldValue | undefined,
): readonly T[] {
  const times = new Set(commands.map(({ at }) => at))
  const marks = marksIn(value)
  const holds = (mark: Mark, { noteId, client, seq, at }: Mark) =>
    mark.noteId === noteId &&
    mark.client === client &&
    (seq === mark.seq ? at === mark.at : seq < mark.seq && isEarlier(at, mark.at, times))
  return commands.filter((command) => !marks.some((mark) => holds(mark, command)))
}

/**
 * Whether a command made at `at` really preceded the same device's command with a higher seq, made at `laterAt`. If not, a restored
 * data folder has reused the seq. `heldTimes` are the times of the commands in the same queue: if the later one is among them, the
 * order is certain even if the device's clock went back.
 */
export function isEarlier(at: string, laterAt: string, heldTimes: ReadonlySet<string>): boolean {
  return at <= laterAt || heldTimes.has(laterAt)
}

export function setsRescueMarks(command: NoteCommand): command is SetField {
  return command.kind === 'note.set' && command.field === rescuedField
}

/** Whether these commands mark only parcels that `value` has already, so that the creation before them repeats a rescue. */
export function repeatsRescue(
  commands: readonly NoteCommand[],
  value: FieldValue | undefined,
): boolean {
  const marks = commands.filter(setsRescueMarks).flatMap((command) => marksIn(command.value))
  return marks.length > 0 && filterUnmarked(marks, value).length === 0
}

function marksIn(value: FieldValue | null | undefined): Mark[] {
  if (typeof value !== 'string') return []
  return value.split(' ').flatMap((mark) => {
    const [noteId, client, seq, at] = mark.split('/')
    return noteId && client && at ? [{ noteId, client, seq: Number(seq), at }] : []
  })
}
