/** The activity log. */

import { z } from 'zod'
import { textField } from '../../../../src-shared/i18n/fields.ts'
import {
  activityEventsMax,
  activityKinds,
  activityPageSize,
  activityReasons,
  isProblem,
} from '../../../../src-shared/ipc/activity.ts'
import {
  type ActivityNames,
  activitySentence,
} from '../../../../src-shared/ipc/activity-sentence.ts'
import { dataKindSchema } from '../../../../src-shared/ipc/note-schemas.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  string,
  stringOrNull,
  translation,
} from '../../../../src-shared/ipc/public-schema.ts'
import { cleanName } from '../../../network/identity/name.ts'
import { call, route } from '../operation.ts'
import { flag, integer } from '../parameters.ts'

const activityEvent = namedObject('ActivityEvent', () => ({
  id: int,
  kind: z.enum(activityKinds),
  since: string,
  at: string,
  sentence: string,
  sentenceI18n: translation,
  isProblem: boolean,
  reason: z.enum(activityReasons).nullable(),
  device: z.object({ id: string, name: stringOrNull }).nullable(),
  assistant: z.object({ id: string, client: string }).optional(),
  path: string.optional(),
  link: string.optional(),
  count: int,
  notes: z.array(z.object({ id: string, title: stringOrNull, dataKind: dataKindSchema })),
}))

const page = z.strictObject({ limit: int.min(1).max(activityEventsMax) })

export const activityOperations = [
  // Only ids: a window has the titles and names, and follows their changes.
  call('activity/list', page, ({ limit }, { activity }) => activity.list(limit)),
  route('GET /v1/activity', 'List what happened on this device and in its group', {
    params: { limit: integer(1, activityEventsMax, activityPageSize), dataNotes: flag },
    output: object(() => ({ events: z.array(activityEvent), total: int })),
    run: async ({ limit, ...option }, device) => {
      const { machine, view } = await device.member()
      const events = (await device.activity.list()).events.flatMap((event) => {
        const notes = view.filterByKind(event.notes, option)
        const count = event.count - (event.notes.length - notes.length)
        return count === 0 && event.count > 0 ? [] : { ...event, notes, count }
      })
      const phones = new Map(device.phones.names().map(({ id, name }) => [id, name]))
      const names: ActivityNames = {
        device: (id) =>
          cleanName(machine.state.members.get(id)?.name ?? phones.get(id) ?? '') || null,
        title: (id) => view.summary(id)?.title ?? null,
      }
      return {
        total: events.length,
        events: events.slice(0, limit).map((event) => ({
          ...event,
          ...textField('sentence', activitySentence(event, names)),
          isProblem: isProblem(event.kind),
          device:
            event.device === null ? null : { id: event.device, name: names.device(event.device) },
          notes: event.notes.map((id) => ({
            id,
            title: names.title(id),
            dataKind: view.dataKind(id) ?? undefined,
          })),
        })),
      }
    },
  }),
] as const
