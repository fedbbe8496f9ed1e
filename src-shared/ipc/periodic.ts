/** The settings of daily and weekly notes. */

import { z } from 'zod'
import { validateNotebook } from '../notes/fields.ts'
import { pathLengthMax } from '../notes/replicated/limits.ts'
import { int, type Public, string } from './public-schema.ts'
import { noteIdSchema } from './schemas.ts'

export type Period = z.infer<typeof period>
export const period = z.enum(['day', 'week'])

export const weekRule = z.strictObject({
  firstDay: int.min(0).max(6),
  januaryDay: int.min(1).max(7),
})

export type Naming = Public<typeof naming>
const naming = z.strictObject({
  period,
  /** With the tokens of Moment. A `/` nests notebooks. */
  format: string.max(pathLengthMax),
  weeks: weekRule,
})

export type PeriodicSetting = Public<typeof periodicSetting>
export const periodicSetting = naming.extend({
  notebook: string
    .nullable()
    .refine((name) => validateNotebook(name) === null, 'expected the name of a notebook'),
  /** Null, or a note that is gone: the template with the usual name, if there is one. */
  template: noteIdSchema.nullable(),
})

/** As an Obsidian vault has it. The paths are those of the import; "" is none. */
export type VaultSetting = Public<typeof vaultSetting>
export const vaultSetting = naming.extend({
  folder: string.max(pathLengthMax),
  template: string.max(pathLengthMax),
})
