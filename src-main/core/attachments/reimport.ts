/** Takes in a canvas or a base that is imported again, without taking back what was changed in Quire. */
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { toUtf8 } from '../../../src-shared/base/utf8.ts'
import { mergeCanvas } from '../../../src-shared/canvas/merge-canvas.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { isCanvas } from '../../../src-shared/files/media.ts'
import { type CopyKind, copyKindOf, pathBeside } from '../../../src-shared/files/replacing.ts'
import type { Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { canvasText } from './canvases.ts'
import type { FileWriter } from './file-writer.ts'
import type { Naming } from './naming.ts'

type Ports = Pick<AttachmentsPorts, 'clock' | 'contents' | 'state'>

interface Files extends Pick<FileWriter, 'replace' | 'nameAll'> {
  readonly naming: Naming
  fetchNow(hash: string): Promise<void>
  stream(hash: string, from: number, to: number): AsyncIterable<Uint8Array>
}

/** `outdated`: Quire has had this content before. `conflict`: it was put beside Quire's. */
export type Reimported = 'outdated' | 'replaced' | 'merged' | 'conflict'

/** `present`: what this device shows under the file's name. The bytes of `file` must be stored. */
export async function reimport(
  ports: Ports,
  files: Files,
  file: NamedFile,
  present: FileRecord,
): Result<Reimported> {
  const { naming } = files
  const all = [...ports.state().files.values(), ...naming.records, ...naming.replacements.records]
  const key = fileKey(present)
  const kindOf = (record: FileRecord) => copyKindOf(addressOf(record), addressOf(present))
  const versions = all
    .filter((record) => fileKey(record) === key || kindOf(record) !== null)
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
  if (versions.some(({ hash }) => hash === file.hash)) return ok('outdated')

  const taken = new Set(all.map(fileKey))
  const copyAs = (kind: CopyKind): NamedFile => {
    const label = `${kind} ${ports.clock.wall().slice(0, 10)}`
    const path = pathBeside(present, label, (each) => taken.has(each))
    return { ...file, source: present.source, path }
  }
  const base = versions.findLast((record) => kindOf(record) === 'imported') ?? firstOf(versions)
  const isUnchanged = base?.hash === present.hash
  const merged =
    isUnchanged || base === null ? null : await merge(ports, files, base, file, present)
  if (isUnchanged || merged !== null) {
    const bytes = merged === null ? files.stream(file.hash, 0, file.size) : [toUtf8(merged)]
    const done = await files.replace(addressOf(present), bytes, { baseHash: present.hash })
    if (!done.ok) return fail(done.error)
  } else {
    await files.nameAll([copyAs('conflict')])
  }
  // The base of the next import.
  const imported = copyAs('imported')
  await files.nameAll([imported])
  await naming.broughtTrash.add([imported])
  if (isUnchanged) return ok('replaced')
  return ok(merged === null ? 'conflict' : 'merged')
}

/** The content that the first import brought. Null: unknown, because a move to another group has given the versions new times. */
function firstOf([first, second]: readonly FileRecord[]): FileRecord | null {
  if (first === undefined || second === undefined) return first ?? null
  const isOlderThanItsCopy = copyKindOf(addressOf(second), addressOf(first)) !== null
  return first.at === second.at || isOlderThanItsCopy ? null : first
}

/** Quire's side wins where both have moved a card. Null: a content is missing or no canvas. */
async function merge(
  { contents }: Ports,
  files: Files,
  ...versions: readonly [base: NamedFile, imported: NamedFile, present: NamedFile]
): Promise<string | null> {
  if (!isCanvas(versions[2])) return null
  const [base, theirs, ours] = await Promise.all(
    versions.map(async ({ hash }) => {
      await files.fetchNow(hash)
      return canvasText(contents, hash)
    }),
  )
  return base && theirs && ours ? mergeCanvas(base, theirs, ours) : null
}
