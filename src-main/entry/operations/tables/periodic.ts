/** The settings of daily and weekly notes, and what follows from them. */

import { z } from 'zod'
import { calendarDay } from '../../../../src-shared/ipc/daily.ts'
import {
  period,
  periodicSetting,
  vaultSetting,
  weekRule,
} from '../../../../src-shared/ipc/periodic.ts'
import { string } from '../../../../src-shared/ipc/public-schema.ts'
import { noteIdSchema } from '../../../../src-shared/ipc/schemas.ts'
import { linkedPeriod, neighborNote, notedDays } from '../../../features/daily/navigation.ts'
import { periodicNotesOf, templateOf } from '../../../features/daily/note-finder.ts'
import { currentSettings, saveSetting } from '../../../features/daily/settings.ts'
import { offerOf } from '../../../features/daily/vaults.ts'
import { fallible, guest, nothing } from '../operation.ts'

/** The six weeks that a calendar shows. */
const notedDaysMax = 42

const someDays = z.strictObject({ days: z.array(calendarDay).max(notedDaysMax) })
const neighbor = z.strictObject({
  from: noteIdSchema.nullable(),
  today: calendarDay,
  side: z.enum(['before', 'after']),
})
const link = z.strictObject({ name: string, region: weekRule.optional() })
const offer = z.strictObject({ vault: vaultSetting, into: string })

export const periodicOperations = [
  guest.call('daily/settings', nothing, async (_request, device) =>
    currentSettings(await device.member()),
  ),
  guest.fallible('daily/configure', periodicSetting, async (setting, device, { wait }) =>
    saveSetting(await device.member(), setting, wait),
  ),
  guest.call('daily/template', z.strictObject({ period }), async (request, device) => {
    const member = await device.member()
    return templateOf(member, periodicNotesOf(member, request.period).setting)?.id ?? null
  }),
  guest.call('daily/noted', someDays, async ({ days }, device) =>
    notedDays(await device.member(), days),
  ),
  guest.call('daily/neighbor', neighbor, async (request, device) =>
    neighborNote(await device.member(), request),
  ),
  guest.call('daily/linked', link, async ({ name, region }, device) =>
    linkedPeriod(await device.member(), name, region),
  ),
  fallible('daily/offer', offer, async ({ vault, into }, device) =>
    offerOf(await device.member(), vault, into),
  ),
] as const
