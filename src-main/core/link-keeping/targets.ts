/** A target is a link's meaning in a form that outlasts changes of names: a note's id, or an attachment's address and content. */
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { addHashSuffix } from '../../../src-shared/files/choosing.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { isSamePath } from '../../../src-shared/links/note-names.ts'
import { originalField } from '../../logic/matching/mirrored-files.ts'
import type { Destination, Meaning } from './meanings.ts'
import type { Target } from './meanings-file.ts'
import { nameKeyOf } from './name-changes.ts'
import type { KeepingPorts } from './ports.ts'

type Ports = Pick<KeepingPorts, 'index' | 'notes' | 'attachments'>
type FileTarget = Exclude<Target, string>

export function targetOf(meaning: Meaning | undefined): Target | null {
  if (typeof meaning !== 'object') return meaning ?? null
  // A pending rename may yet be dropped.
  const { source, path, hash } = meaning.beforeChanges ?? meaning
  return { source, path, hash }
}

/** Whether a link with this meaning opens the target. */
export function opens(ports: Ports, meaning: Meaning | undefined, target: Target): boolean {
  if (meaning === undefined) return false
  if (typeof target === 'string') return meaning === target
  // The attachment may have become a canvas or a view spec that is a note.
  const file = typeof meaning === 'string' ? ports.attachments.dataFiles.of(meaning) : meaning
  if (file === null) return false
  if (file.hash === target.hash) return true
  const present = findFile(ports, target)
  return present !== undefined && fileKey(present) === fileKey(file)
}

/** Undefined: the target is a note in Trash, or is gone. */
export function destinationOf(ports: Ports, target: Target): Destination | undefined {
  if (typeof target !== 'string') return findFile(ports, target)
  const { index, notes, attachments } = ports
  // A mirror's duplicate is succeeded by the note that it was folded into.
  const chain = new Set([target])
  for (const id of chain) {
    const names = index.names.get(id)
    if (names !== undefined) return attachments.dataFiles.of(id) ?? names
    const original = notes.note(id)?.fields[originalField]
    if (typeof original === 'string') chain.add(original)
  }
  return undefined
}

/** Whether the user has merged the target into the note that the link opens now. That note then has its path, with its time, as a former one. */
export function isMergedInto({ index }: Ports, target: Target, now: Meaning | undefined): boolean {
  const merged = typeof target === 'string' ? index.trashedNames.get(target) : undefined
  const formerNames = typeof now === 'string' ? index.names.get(now)?.formerNames : undefined
  if (merged === undefined || formerNames === undefined) return false
  return formerNames.some((former) => former.since === merged.since && isSamePath(former, merged))
}

/** The attachment today. Its own content counts first: another under its name is a replacement only if the content has no other name. */
function findFile({ attachments }: Ports, target: FileTarget): FileRecord | undefined {
  const key = fileKey(target)
  const pathsOf = ({ path, formerPaths = [] }: FileRecord) => [path, ...formerPaths]
  const hasHadPath = (file: FileRecord) =>
    pathsOf(file).some((path) => fileKey({ ...file, path }) === key)
  const fallback = addHashSuffix(fileNameOf(target.path), target.hash)
  const namesakes = attachments.names.withName(fileNameOf(target.path)).filter(hasHadPath)
  const isFallback = (file: FileRecord) =>
    file.hash === target.hash &&
    pathsOf(file).some((path) => nameKeyOf(path) === nameKeyOf(fallback))
  return (
    namesakes.find(({ hash }) => hash === target.hash) ??
    attachments.names.withName(fallback).find(isFallback) ??
    namesakes.find((file) => fileKey(file) === key) ??
    namesakes[0]
  )
}
