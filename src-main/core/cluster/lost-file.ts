/** The marks of devices as lost. A phone's list of stores names this file too, and may load nothing of pairing. */
import { z } from 'zod'
import { countSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'

/** The user of the member `by` has marked the member `id`. A mark that is taken back is kept, so that no peer brings it again. */
export type LostMark = Readonly<z.infer<typeof lostMarkSchema>>
export const lostMarkSchema = z.object({
  id: deviceIdSchema,
  by: deviceIdSchema,
  /** In ms since 1970. It orders only the marks that have the same `id` and `by`. */
  at: countSchema,
  isTakenBack: z.boolean(),
})

/** Version 1 had only this device's marks, and so did not name their author. */
const storedMarkSchema = lostMarkSchema.partial({ by: true })

/** Stored with the identity, so that it ends with the membership. */
export const lostFile: JsonFile<{ readonly marks: readonly z.infer<typeof storedMarkSchema>[] }> = {
  path: 'identity/lost.json',
  version: 2,
  schema: z.object({ marks: z.array(storedMarkSchema) }),
  migrations: {
    1: z
      .object({ lost: z.array(deviceIdSchema) })
      .transform(({ lost }) => ({ marks: lost.map((id) => ({ id, at: 0, isTakenBack: false })) })),
  },
}
