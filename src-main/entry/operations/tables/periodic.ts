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
import { guestMember, nothing, onMember } from '../operation.ts'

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
  guestMember.call('daily/settings', nothing, (_request, member) => currentSettings(member)),
  guestMember.fallible('daily/configure', periodicSetting, (setting, member, { wait }) =>
    saveSetting(member, setting, wait),
  ),
  guestMember.call(
    'daily/template',
    z.strictObject({ period }),
    (request, member) =>
      templateOf(member, periodicNotesOf(member, request.period).setting)?.id ?? null,
  ),
  guestMember.call('daily/noted', someDays, ({ days }, member) => notedDays(member, days)),
  guestMember.call('daily/neighbor', neighbor, (request, member) => neighborNote(member, request)),
  guestMember.call('daily/linked', link, ({ name, region }, member) =>
    linkedPeriod(member, name, region),
  ),
  onMember.fallible('daily/offer', offer, ({ vault, into }, member) =>
    offerOf(member, vault, into),
  ),
] as const
