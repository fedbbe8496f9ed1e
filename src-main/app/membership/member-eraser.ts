import { Eraser, type NotErased } from '../../core/erasing/eraser.ts'
import { LogScrubber, scrubbedFile } from '../../core/erasing/log-scrubber.ts'
import { eraseStores } from './erased-stores.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'

export const memberScrubbedFile = scrubbedFile('identity/scrubbed.json')

export function createEraser(parts: FeatureParts & GroupParts): Eraser {
  const { clock, disk, log } = parts.options
  const scrubber = new LogScrubber({
    ...parts,
    disk,
    file: memberScrubbedFile,
    journal: parts.files.journal,
    hasSecondCopy: true,
  })
  const blocker = (): NotErased | null => {
    const { failure } = parts.self
    if (failure === null) return null
    return ['full', 'read-only'].includes(failure.kind) ? 'no-room' : 'stopped'
  }
  return new Eraser({ clock, log, scrubber, blocker, eraseStores: () => eraseStores(parts) })
}
