import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { ReplacePreview } from '../../../src-shared/ipc/replace.ts'
import { value } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { shown } from '../assistants/support.ts'

export async function preview(device: Device, more = {}): Promise<ReplacePreview> {
  return value(await run(device, 'replace/preview', { find: 'Acme', replace: 'Zenith', ...more }))
}

export const hitsOf = ({ notes }: ReplacePreview) => notes.flatMap(({ hits }) => hits)
export const allOf = (found: ReplacePreview) => hitsOf(found).map(({ id }) => id)

export function apply(device: Device, { id }: ReplacePreview, hits?: readonly number[]) {
  return run(device, 'replace/apply', { replacement: id, hits })
}

/** The result for each note. */
export async function undo(device: Device, replacement = 'latest') {
  const { notes } = value(await run(device, 'replace/undo', { replacement }))
  return notes.map((note) => note.undo)
}

export async function textsOf(device: Device, ...ids: readonly string[]) {
  return Promise.all(ids.map(async (id) => (await shown(device, id)).text))
}
