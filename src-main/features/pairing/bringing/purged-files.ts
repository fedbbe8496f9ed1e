/** Repeats our permanent deletions of attachments [E25]. A purge cannot wait for a majority, so the group's files go to the trash. */
import { dataKindIn, dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { addressOf, type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { asLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { FormerPaths, shownFiles, wasReplaced } from '../../../core/attachments/former-paths.ts'
import { filesLinkedFrom } from '../../../core/note-files/export-files.ts'
import type { Join } from './gather.ts'

/** A file stays if the group has changed it since the split, or has changed a note that links to it. */
export async function trashPurgedFiles(join: Join): Promise<void> {
  const { to, split } = join
  const theirs = shownFiles(to.machine.state.files)
  const purged = theirs.filter(createPurgeTest(join))
  if (purged.length === 0) return
  await to.texts.loadAll()
  const changed = [...to.machine.state.notes.values()]
    .filter(({ index, trashed }) => index > split.index && !trashed)
    .map((note) => asLoaded(note))
    .map(({ id, body, origin, fields }) => ({ id, body, origin, ...dataKindIn(fields) }))
  const linked = new Set(filesLinkedFrom(changed, theirs).map(fileKey))
  for (const file of purged) {
    // An attempt before a crash may have queued it.
    if (linked.has(fileKey(file)) || to.attachments.at(addressOf(file))?.state !== 'active')
      continue
    const subject = { source: file.source, paths: [file.path], hashes: [file.hash] }
    await to.attachments.pending.changes.add({ ...subject, action: { kind: 'trash' } })
  }
}

/** Returns a test for whether the group has a file as it was at the split, and we have deleted it permanently since. */
function createPurgeTest({ from, split }: Join): (theirs: FileRecord) => boolean {
  const { files } = from.state
  const paths = new FormerPaths(files)
  const pending = [...from.carriedFiles, ...from.replacements].map(({ file }) => file)
  const namedAgain = new Set([...from.pendingFiles, ...pending].map(fileKey))
  return (theirs) => {
    const key = fileKey(theirs)
    const ours = files.get(key)
    if (ours?.state !== 'purged' || ours.changedAt <= split.index) return false
    if (theirs.changedAt > split.indexMax || theirs.changedAt >= ours.changedAt) return false
    if (theirs.hash !== ours.hash && !wasReplaced(theirs, files)) return false
    // A file also leaves a tombstone when it becomes a note, or is renamed.
    if (dataKindOfPath(theirs.path) !== null && originalPathOf(theirs.path) === null) return false
    const lastKey = paths.targetOf(key) ?? key
    return files.get(lastKey)?.state === 'purged' && !namedAgain.has(lastKey)
  }
}
