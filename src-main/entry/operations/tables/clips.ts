/** Clipping a web page. */

import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { int, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { someFields } from '../../../../src-shared/ipc/schemas.ts'
import { call, nothing, route, write } from '../operation.ts'
import { wait } from '../parameters.ts'
import { isPending, saved } from '../shared-schemas.ts'

/** The device checks the address and the sizes. */
const page = z.strictObject({
  url: string.optional(),
  html: string.optional(),
  notebook: someFields.notebook,
})

export const clipOperations = [
  write(
    'clips/create',
    page,
    (request, { clips }, { wait, window }) => clips.clip(request, wait, window),
    ({ id, skipped, warning }) => ({
      id,
      skipped: skipped.length,
      ...(warning !== undefined && { hasBadBytes: true }),
    }),
  ),
  // The window's clip fails, unless it is being stored already.
  call('clips/cancel', nothing, (_, { clips }, { window }) => clips.cancel(window)),
  route('POST /v1/clips', 'Make a note of the article of a web page', {
    params: { wait },
    body: page,
    output: object(() => ({
      id: string,
      rev: int,
      index: int.optional(),
      state: saved,
      pictures: int,
      skipped: z.array(z.object({ address: string, reason: string })),
      warning: string.optional(),
    })),
    isCreated: true,
    isPending,
    run: async (request, { clips }, { wait, http }) => {
      const by = randomUUID()
      http.req.raw.signal.addEventListener('abort', () => clips.cancel(by))
      const clipped = await clips.clip(request, wait, by)
      if (!clipped.ok) return clipped
      const { state, ...rest } = clipped.value
      return { ...rest, ...(state === 'saved' && { state }) }
    },
  }),
] as const
