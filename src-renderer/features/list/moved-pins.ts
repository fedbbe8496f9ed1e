/**
 * Lets a pin follow a rename of which the device has no record: a restoration, or another device's in format 1. The window
 * sees only its result, which is that all notes have left a name and make up most of another.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { hasName, isInNotebook } from '../../../src-shared/notes/scope.ts'
import type { NoteChange, NotesById } from '../../notes/note-map.ts'
import type { Readable } from '../../ui/store.ts'
import { changesBetween, movePauseMs, namesOf } from './note-changes.ts'
import { addPinAfter, type Pin, pins } from './sidebar-pins.ts'

/** The notes of a pinned name that have got another, by that name. */
type Moves = Map<string, Set<NoteId>>

export function followMovedPins(notes: Readable<{ readonly byId: NotesById }>): void {
  const movesByPin = new Map<Pin, Moves>()
  let seen = notes.get().byId
  let lastMoveAt = 0
  notes.subscribe(() => {
    const { byId } = notes.get()
    const changes = pins.get().length === 0 ? [] : changesBetween(seen, byId)
    seen = byId
    for (const pin of pins.get()) {
      const affecting = changes.filter((change) => isAffectedBy(pin, change))
      if (affecting.length === 0) continue
      if (Date.now() - lastMoveAt > movePauseMs) movesByPin.clear()
      lastMoveAt = Date.now()
      const moves: Moves = movesByPin.get(pin) ?? new Map()
      movesByPin.set(pin, moves)
      for (const change of affecting) {
        const path = newPathOf(pin, change)
        if (path !== undefined && change.after !== undefined)
          moves.set(path, (moves.get(path) ?? new Set<NoteId>()).add(change.after.id))
      }
      const successor = successorOf(pin, moves, [...byId.values()])
      // The old pin stays, unseen, because the window may be about to rename it too.
      if (successor !== undefined) addPinAfter(pin, successor)
    }
  })
}

function isIn(note: NoteSummary | undefined, { kind, path }: Pin): boolean {
  return namesOf(note, kind).some((name) => isInNotebook(name, path))
}

/** A note can get its new tag before its text loses the old one. */
function isAffectedBy(pin: Pin, change: NoteChange): boolean {
  if (!isIn(change.before, pin)) return false
  return !isIn(change.after, pin) || newPathOf(pin, change) !== undefined
}

/** `Job` for the pin `Work`, if the note went from `Work/Clients` to `Job/Clients`. */
function newPathOf({ kind, path }: Pin, { before, after }: NoteChange): string | undefined {
  const old = namesOf(before, kind)
  const nested = old.find((name) => isInNotebook(name, path))?.slice(path.length) ?? ''
  const name = namesOf(after, kind).find((each) => !hasName(old, each) && each.endsWith(nested))
  return name?.slice(0, name.length - nested.length)
}

function successorOf(pin: Pin, moves: Moves, notes: readonly NoteSummary[]): Pin | undefined {
  const [most] = [...moves].sort(([, one], [, other]) => other.size - one.size)
  if (most === undefined || notes.some((note) => isIn(note, pin))) return undefined
  const [path, moved] = most
  // A removed notebook leaves its notes to its parent, but not its pin.
  if (isInNotebook(pin.path, path)) return undefined
  const successor = { kind: pin.kind, path }
  const count = notes.filter((note) => isIn(note, successor)).length
  return moved.size > count / 2 ? successor : undefined
}
