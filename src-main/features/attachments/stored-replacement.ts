/** `names/replace-NUMBER`: a replacement that the group has not committed. The numbers give the order. */
import { z } from 'zod'
import { type DeviceId, isDeviceId } from '../../../src-shared/base/ids.ts'
import { parseJson, writeJson } from '../../../src-shared/base/json.ts'
import { validateFile } from '../../../src-shared/files/file.ts'
import type { Replacement } from '../../../src-shared/files/replacing.ts'

const version = 1

const schema = z.object({
  version: z.literal(version),
  client: z.custom<DeviceId>((id) => typeof id === 'string' && isDeviceId(id)),
  at: z.iso.datetime(),
  baseHash: z.string(),
  file: z
    .object({
      source: z.string(),
      path: z.string(),
      hash: z.string(),
      size: z.int().min(0),
      type: z.string(),
    })
    .refine((file) => validateFile(file) === null),
})

export function encodeReplacement(replacement: Replacement): Uint8Array {
  return writeJson({ version, ...replacement })
}

/** Null: damaged, or of a newer version. */
export function decodeReplacement(bytes: Uint8Array | null): Replacement | null {
  const stored = parseJson(bytes, schema)
  if (stored === null) return null
  const { client, at, baseHash, file } = stored
  return { client, at, baseHash, file }
}
