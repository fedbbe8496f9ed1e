/** `names/replace-NUMBER`: a replacement that the group has not committed. The numbers give the order. */

import { z } from 'zod'
import type { Replacement } from '../../../src-shared/files/replacing.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'
import { namesDir } from '../notes/stored-list.ts'
import { clientSchema, namedFileSchema } from './stored-schemas.ts'

export const replacementFiles: JsonFile<Replacement> = {
  path: `${namesDir}/replace-*`,
  version: 1,
  schema: z.object({
    client: clientSchema,
    at: z.iso.datetime(),
    baseHash: z.string(),
    file: namedFileSchema,
  }),
}
