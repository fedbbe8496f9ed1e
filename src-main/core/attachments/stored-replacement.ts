/** `names/replace-NUMBER`: a replacement that the group has not committed. The numbers give the order. */
import { z } from 'zod'
import { parseJson, writeJson } from '../../../src-shared/base/json.ts'
import type { Replacement } from '../../../src-shared/files/replacing.ts'
import { clientSchema, namedFileSchema } from './stored-schemas.ts'

const version = 1

const schema = z.object({
  version: z.literal(version),
  client: clientSchema,
  at: z.iso.datetime(),
  baseHash: z.string(),
  file: namedFileSchema,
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
