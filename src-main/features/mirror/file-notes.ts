/** Finds the note of a file that the user opens with Quire. */
import { realpath } from 'node:fs/promises'
import { relative, sep } from 'node:path'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import { isWithin } from '../../storage/host/paths.ts'
import { isIgnored } from './folder.ts'
import type { Mirror } from './mirror.ts'

/** `waiting`: it lies in the mirror's folder, but the mirror is paused, has skipped it, or is slow. */
export type FileInMirror =
  | { readonly kind: 'note'; readonly id: NoteId }
  | { readonly kind: 'other-collection'; readonly dataDir: string }
  | { readonly kind: 'outside' | 'waiting' }

/** Longer than two scans of a large folder take. */
export const takingInMsMax = 20_000
const pollMs = 100

export async function noteOfFile(
  mirror: Pick<Mirror, 'status' | 'noteAt'>,
  file: string,
  clock: Clock,
): Promise<FileInMirror> {
  // Either may be reached through a link, or spelled in another case.
  const resolving = Promise.all([realpath(mirror.status.folder), realpath(file)])
  const [root, real] = await resolving.catch(() => [])
  if (root === undefined || real === undefined || !isWithin(real, root)) return { kind: 'outside' }
  const path = relative(root, real).replaceAll(sep, '/')
  const deadline = clock.now() + takingInMsMax
  for (;;) {
    const id = mirror.noteAt(path) ?? mirror.noteAt(path.normalize())
    if (id !== null) return { kind: 'note', id }
    const { error, skipped, isUpToDate } = mirror.status
    const isStuck = error !== null || skipped.some((each) => each.path === path)
    const isLate = clock.now() >= deadline
    if (isIgnored(path) && (isUpToDate || isStuck || isLate)) return { kind: 'outside' }
    if (isStuck || isLate) return { kind: 'waiting' }
    await sleep(clock, pollMs)
  }
}
