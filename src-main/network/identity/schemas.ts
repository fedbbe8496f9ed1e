/** Schemas for what devices say about themselves and their groups, applied once where the data enters. */

import { z } from 'zod'
import { isDeviceId } from '../../../src-shared/basics/ids.ts'
import {
  addressesMax,
  addressLengthMax,
  deviceNameLengthMax,
  type MemberRecord,
} from '../../../src-shared/members/member.ts'

/** Size of a member table, including removed members. */
export const versionLengthMax = 64
export const membersMax = 256

/** `lengthMax` counts UTF-16 units. */
export function textSchema(lengthMax: number): z.ZodString {
  return z.string().refine((text) => text.length <= lengthMax)
}

export const countSchema = z.int().min(0)
export const deviceIdSchema = z.string().refine(isDeviceId)
export const clusterIdSchema = z.string().regex(/^[0-9a-f]{32}$/)
export const queueTokenBytes = 16
export const queueTokenSchema = z.string().regex(/^[0-9a-f]{32}$/)
export const pinSchema = z.string().regex(/^[0-9a-f]{64}$/)
export const deviceNameSchema = textSchema(deviceNameLengthMax)
export const addressesSchema = z.array(textSchema(addressLengthMax)).max(addressesMax)

export const membersSchema: z.ZodType<readonly MemberRecord[]> = z
  .array(
    z.object({
      id: deviceIdSchema,
      name: deviceNameSchema,
      addresses: addressesSchema,
      pin: pinSchema.nullable(),
      addedAt: countSchema,
      removedAt: countSchema.nullable(),
      removedBy: deviceIdSchema.nullable(),
    }),
  )
  .max(membersMax)

/** For a field that only some versions send: an invalid value counts as absent. Use `withoutAbsent` on its object. */
export function lenient<T>(schema: z.ZodType<T>): z.ZodCatch<z.ZodOptional<z.ZodType<T>>> {
  return schema.optional().catch(undefined)
}

type Present<T> = { [K in keyof T]: Exclude<T[K], undefined> }

export function withoutAbsent<T extends object>(fields: T): Present<T> {
  const present = Object.entries(fields).filter(([, value]) => value !== undefined)
  return Object.fromEntries(present) as Present<T>
}
