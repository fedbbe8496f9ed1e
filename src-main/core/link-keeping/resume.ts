/** A kill may have come before the last edits were remembered. The outbox has them, and their times give their order. */
import { firstWhere } from '../../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { Document } from '../../logic/edits/document.ts'
import { writesText } from '../../logic/edits/queue.ts'
import type { Memory } from './memory.ts'
import { hashOfNames, namedNoteOf, withoutPending } from './name-changes.ts'
import type { OwnChanges } from './own-changes.ts'
import type { OwnLinks } from './own-links.ts'
import type { KeepingPorts } from './ports.ts'

export function resumePending(
  { documents, selfId, attachments }: KeepingPorts,
  memory: Memory,
  changes: OwnChanges,
  links: OwnLinks,
): void {
  const known = new Set(
    [...memory.changes.keys()].flatMap((each) => (each.kind === 'file' ? each.hash : [])),
  )
  const files = attachments.naming.unshared.filter(({ hash }) => !known.has(hash))
  if (files.length > 0) {
    for (const progress of changes.addFiles(files, attachments.names, memory.nextStep()))
      progress.isUnderWay = false
  }
  // Other devices' parcels cannot be told from this device's edits by the text.
  const isOwn = ({ pending }: Document): boolean =>
    (pending.carried?.parcels ?? []).every(({ command }) => command.client === selfId)
  const timeOf = ({ pending }: Document): string => pending.commands.at(-1)?.at ?? ''
  const own = [...documents.withPending()].filter(isOwn)
  for (const document of own.sort((a, b) => compareCodeUnits(timeOf(a), timeOf(b)))) {
    const { noteId } = document
    const named = namedNoteOf(document)
    if (memory.changesOf(noteId).at(-1)?.after === hashOfNames(named)) continue
    const author = { step: memory.nextStep(), at: timeOf(document) }
    changes.addNames(noteId, namedNoteOf(withoutPending(document)), named, author)
  }
  const all = [...memory.changes.keys()].filter(({ kind }) => kind === 'note')
  const last = memory.nextStep()
  for (const { noteId, pending } of own) {
    const writtenAt = pending.commands.findLast(writesText)?.at
    if (writtenAt === undefined) continue
    const next = all[firstWhere(all, ({ at }) => at > writtenAt)]
    links.add(noteId, pending.baseText, next === undefined ? last : next.step - 1, 'resumed')
  }
}
