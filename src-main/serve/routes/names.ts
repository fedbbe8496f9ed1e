import { z } from 'zod'

import type { Device } from '../../app/device/open-device.ts'
import type { Api } from '../api.ts'
import { readJson } from '../body.ts'
import { badWait, errorResponse, json, queryOf, waitOf } from '../responses.ts'

/** The device checks the names. */
const name = z.string().min(1)
const renameSchema = z.strictObject({ from: name, to: name })

/** Renaming notebooks and tags. */
export function nameRoutes(app: Api, device: Device): void {
  for (const what of ['notebook', 'tag'] as const) {
    app.post(`/v1/${what}s/rename`, async (c) => {
      const wait = waitOf(queryOf(c.req.url))
      if (wait === null) return badWait()
      const request = await readJson(c.env.incoming, renameSchema)
      if (!request.ok) return request.error
      const renamed = await device.notes.renameAll({ what, ...request.value }, wait)
      if (!renamed.ok) return errorResponse(renamed.error)
      const { notes, index } = renamed.value
      const body = { ...request.value, notes: notes.length }
      return index === null ? json({ ...body, state: 'saved' }, 202) : json({ ...body, index })
    })
  }
}
