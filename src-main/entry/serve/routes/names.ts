import { z } from 'zod'
import type { Device } from '../../../app/device/open-device.ts'
import { type Api, bodyOf, waitOf } from '../request.ts'
import { json, unwrap } from '../responses.ts'

/** The device checks the names. */
const name = z.string().min(1)
const renameSchema = z.strictObject({ from: name, to: name })

/** Renaming notebooks and tags. */
export function nameRoutes(app: Api, device: Device): void {
  for (const what of ['notebook', 'tag'] as const) {
    app.post(`/v1/${what}s/rename`, async (c) => {
      const wait = waitOf(c)
      const request = await bodyOf(c, renameSchema)
      const { notes, index } = unwrap(await device.notes.renameAll({ what, ...request }, wait))
      const body = { ...request, notes: notes.length }
      return index === null ? json({ ...body, state: 'saved' }, 202) : json({ ...body, index })
    })
  }
}
