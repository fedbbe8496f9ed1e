/** The former names of attachments that an import has found under new ones. Their content stays, so no bytes are deleted. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { addressOf, type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { FileNames, linksIn } from '../../../../src-shared/files/links.ts'
import { isDataFile } from '../../../core/attachments/data-notes/data-files.ts'
import { namesPerCommand } from '../../../core/attachments/pending/ports.ts'
import { homeOfNote } from '../../../core/notes/note-home.ts'
import { shownNoteOf } from '../../../logic/edits/document.ts'
import { type ImportParts, textOf } from './existing-notes.ts'

const noWait = { ms: 0 }

/** Removes the names that no link needs, and returns them. */
export async function removeFormerNames(
  member: ImportParts,
  moved: readonly FileRecord[],
): Promise<readonly FileRecord[]> {
  if (moved.length === 0) return []
  const needed = await neededKeys(member, new Set(moved.map(fileKey)))
  const unused = moved.filter((record) => !needed.has(fileKey(record)))
  const removed: FileRecord[] = []
  for (let at = 0; at < unused.length && removed.length === at; at += namesPerCommand) {
    const remove = async (record: FileRecord): Promise<void> => {
      if (await removeName(member, record)) removed.push(record)
    }
    await Promise.all(unused.slice(at, at + namesPerCommand).map(remove))
  }
  return removed
}

async function removeName(
  { attachments, majority }: ImportParts,
  record: FileRecord,
): Promise<boolean> {
  // Only the group can delete permanently.
  if (majority.isMissing) return (await attachments.mark(record, 'trashed', noWait)).ok
  // A note has a history, which the new name lacks.
  if (isDataFile(record)) return (await attachments.dataWriter.mark(record, 'trashed')).ok
  return attachments.naming.mark(record, 'purged')
}

/** For an undo, whose texts use those names again. */
export async function restoreFormerNames(
  { attachments, majority }: ImportParts,
  removed: readonly FileRecord[],
): Promise<void> {
  for (const file of removed) {
    const present = attachments.at(addressOf(file))
    if (isDataFile(file) && !majority.isMissing)
      await attachments.dataWriter.mark({ ...file, state: 'trashed' }, 'active')
    else if (isDataFile(file)) await attachments.mark(file, 'active', noWait)
    else if (present?.state === 'trashed' && present.hash === file.hash)
      await attachments.mark(present, 'active', noWait)
  }
  const hashes = new Set(Array.from(attachments.records(), ({ hash }) => hash))
  const files = removed
    .filter((record) => hashes.has(record.hash) && attachments.at(addressOf(record)) === null)
    .map(({ source, path, hash, size, type }) => ({ source, path, hash, size, type }))
  return attachments.naming.assignAll(files)
}

/** Those of the keys without which a link would not find the same content. */
async function neededKeys(member: ImportParts, keys: ReadonlySet<string>): Promise<Set<string>> {
  const { attachments, documents, machine, view } = member
  const before = attachments.names
  const after = new FileNames([...attachments.records()].filter((it) => !keys.has(fileKey(it))))
  const mayLink = (id: NoteId) =>
    documents.get(id) !== undefined || attachments.links.filesOf(id).length > 0
  const needed = new Set<string>()
  for (const id of view.idsByAge().filter(mayLink)) {
    const links = linksIn((await textOf(member, id)) ?? '')
    const document = documents.get(id)
    const note = document === undefined ? machine.state.notes.get(id) : shownNoteOf(document)
    const home = homeOfNote(note?.origin ?? null)
    for (const link of links) {
      const file = before.find(link, home)
      if (file !== null && after.find(link, home)?.hash !== file.hash) needed.add(fileKey(file))
    }
  }
  return needed
}
