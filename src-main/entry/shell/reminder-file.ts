import { z } from 'zod'
import { isLocalMinute } from '../../../src-shared/time/local-time.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'
import { ProfileFile } from './profile-file.ts'
import type { ReminderState } from './reminder-schedule.ts'

const minute = z.string().refine(isLocalMinute)
const first = z.object({ since: minute.nullable(), shown: z.array(z.string()) })

const file: JsonFile<ReminderState> = {
  path: 'reminders.json',
  version: 2,
  schema: first.extend({ listedSince: minute.optional() }),
  migrations: { 1: first },
}

/** Without the file, reminders count from now on. */
export function reminderFile(profile: string): ProfileFile<ReminderState> {
  return new ProfileFile(profile, file, { since: null, shown: [] })
}
