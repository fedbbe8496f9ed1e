import { z } from 'zod'
import { type DeviceId, isDeviceId } from '../../../src-shared/base/ids.ts'
import { validateFile } from '../../../src-shared/files/file.ts'

export const clientSchema = z.custom<DeviceId>((id) => typeof id === 'string' && isDeviceId(id))

export const namedFileSchema = z
  .object({
    source: z.string(),
    path: z.string(),
    hash: z.string(),
    size: z.int().min(0),
    type: z.string(),
  })
  .refine((file) => validateFile(file) === null)
