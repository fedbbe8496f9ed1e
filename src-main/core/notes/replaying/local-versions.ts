/** The versions of a note in an old membership or in a backup, as a sequence of changes that another group can apply. */

import { type DeviceId, isPhoneId } from '../../../../src-shared/basics/ids.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { MergedFrom } from '../../../../src-shared/notes/replicated/command.ts'
import type { ConflictRecord } from '../../../../src-shared/notes/replicated/note.ts'
import { type Changes, replacing } from '../../../../src-shared/notes/replicated/splice.ts'
import { authorIn } from '../../../logic/edits/parcels/authors.ts'
import { withoutParcels } from '../../../logic/edits/parcels/unsealing.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { resolvedConflictOf } from '../../../logic/edits/resolving.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import { spliceAll } from '../../../logic/edits/text.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import { type Author, Authors } from '../../../storage/history-files/authors.ts'
import { historyOf, type NoteHistory, textAt } from '../../../storage/history-files/note-history.ts'
import type { NoteSide } from '../diverged/note-side.ts'

export interface SourceNote {
  /** This device's id in the old group. */
  readonly selfId: DeviceId
  readonly members: NotesState['members']
  /** With its pending edits. */
  readonly shown: ShownNote
  /** The committed note with its history. Null: the old group has not committed its creation. */
  readonly committed: NoteSide | null
  /** The unsent edits. */
  readonly pending: PendingNote | null
}

export interface LocalVersion {
  /** Its revision in the old group; an unsent version has the one that it would get there. */
  readonly rev: number
  readonly at: string
  /** Null: this device. */
  readonly author: Required<Author> | null
  /** From the previous version in the list; for the first, from the empty text. */
  readonly changes: Changes
  /** The record of a conflict that nobody has reviewed. Its revisions are the old group's. */
  readonly conflict?: MergedFrom
}

export interface LocalNote {
  /** Oldest first. The last one has the shown note's text. */
  readonly versions: readonly LocalVersion[]
  /** The user has deleted the versions before this revision, but that is not committed yet. */
  readonly keptRev: number
  /** A title that was overwritten, and waits for its review. */
  readonly lostTitle: string | null
}

export function localNote(ours: SourceNote): LocalNote {
  const { committed, pending, shown, members } = ours
  const { note = null, frames = [], steps: applied = [] } = committed ?? {}
  const unsent = pending === null ? [] : withoutParcels(pending).commands
  const resolved = new Set(unsent.map(resolvedConflictOf))
  const conflicts = (note?.conflicts ?? []).filter(({ index }) => !resolved.has(index))
  const history = note === null ? null : historyOf(note, frames, authorIn(members))
  const versions = history === null ? [] : appliedVersions(history, conflicts, ours)
  let rev = note?.rev ?? 0
  const addVersion = (requested: string, at: string, author: LocalVersion['author']): void => {
    const text = textOfVersions(versions)
    if (versions.length > 0 && requested === text) return
    versions.push({ rev, at, author, changes: diffVersions(text, requested) })
  }
  const [first] = unsent
  const isCreation = first?.kind === 'note.create'
  if (isCreation) rev = 1
  const start = isCreation ? first.body : (pending?.baseText ?? note?.body ?? '')
  const creator = isCreation ? pending?.carried?.parcels[0]?.command.client : undefined
  const startAt = isCreation ? first.at : (note?.updatedAt ?? shown.createdAt)
  addVersion(
    start,
    startAt,
    creator === undefined ? null : namedAuthor(ours, { deviceId: creator }),
  )
  const authors = new Authors()
  for (const { command } of applied) authors.of(command) // it remembers whom earlier commands named
  for (const command of unsent) {
    const author = namedAuthor(ours, authors.of(command))
    if (command.kind !== 'note.change') continue
    const { at, changes, receipt: conflict } = command
    versions.push({ rev: ++rev, at, author, changes, ...(conflict && { conflict }) })
  }
  rev++
  addVersion(shown.text, shown.updatedAt, null)
  return {
    versions,
    keptRev: Math.max(0, ...unsent.map((each) => (each.kind === 'note.forget' ? each.before : 0))),
    lostTitle: conflicts.find((conflict) => conflict.kind === 'title')?.lost ?? null,
  }
}

/** Adds the device's name. Null for this device, which is known by its name because its id changes with each group. */
function namedAuthor({ members, selfId }: SourceNote, author: Author): LocalVersion['author'] {
  const { deviceId } = author
  // Phones are not members, so they have no name here. A placeholder is enough, because a window names a phone by its id.
  const placeholder = isPhoneId(deviceId) ? 'Phone' : undefined
  const deviceName = author.deviceName ?? members.get(deviceId)?.name ?? placeholder
  const isUnnamed = deviceName === undefined || deviceName === members.get(selfId)?.name
  return isUnnamed ? null : { deviceId, deviceName }
}

/** The versions from `keptRev` on. There is at least one. */
export function keptVersions({ versions, keptRev }: LocalNote): readonly LocalVersion[] {
  const at = versions.findIndex(({ rev }) => rev >= keptRev)
  if (at <= 0) return versions
  const { conflict: _lacksItsVersions, ...first } = versions[at] as LocalVersion
  const changes = diffVersions('', textOfVersions(versions.slice(0, at + 1)))
  return [{ ...first, changes }, ...versions.slice(at + 1)]
}

export function textOfVersions(versions: readonly LocalVersion[]): string {
  const allChanges = versions.map(({ changes }) => changes)
  return spliceAll('', allChanges)
}

/** Where versions are missing or forgotten, the next known one follows as a difference. */
function appliedVersions(
  history: NoteHistory,
  conflicts: readonly ConflictRecord[],
  ours: SourceNote,
): LocalVersion[] {
  const versions: LocalVersion[] = []
  for (const [rev, { version, changes: local }] of [...history.known].sort(([a], [b]) => a - b)) {
    let changes = versions.at(-1)?.rev === rev - 1 ? local : null
    if (changes === null) {
      const text = textAt(history, rev)
      if (text === null) continue
      changes = diffVersions(textOfVersions(versions), text)
    }
    const open = conflicts.find((conflict) => conflict.kind === 'text' && conflict.rev === rev)
    const conflict =
      open?.kind === 'text' ? { base: open.base, changes: open.changes, over: open.over } : null
    versions.push({
      rev,
      at: version.at,
      author: namedAuthor(ours, version),
      changes,
      ...(conflict && { conflict }),
    })
  }
  return versions
}

function diffVersions(before: string, after: string): Changes {
  return before === '' ? replacing(0, 0, 0, after) : diff(before, after)
}
