/** Lists and changes the tasks of all notes. */

import { z } from 'zod'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import {
  type ChangedTask,
  calendarDay,
  taskFilter,
  taskPage,
  tasksLimitMax,
  tasksRequest,
} from '../../../../src-shared/ipc/daily.ts'
import {
  boolean,
  ignoredField,
  int,
  namedObject,
  string,
  stringOrNull,
} from '../../../../src-shared/ipc/public-schema.ts'
import { rescheduleInAgenda } from '../../../../src-shared/tasks/agenda.ts'
import { fieldsIn } from '../../../../src-shared/tasks/fields.ts'
import { postponeLine } from '../../../../src-shared/tasks/schedule.ts'
import { isLocalMinute, isTimeOfDay, localTimeOf } from '../../../../src-shared/time/local-time.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import {
  checkTask,
  rewriteTask,
  type TaskChange,
  undoTaskChange,
} from '../../../features/tasks/task-changes.ts'
import {
  changeTask,
  listDoneTasks,
  listTasks,
  taskAppended,
} from '../../../features/tasks/tasks.ts'
import { guestMember, onMember } from '../operation.ts'
import { flag, ignoredFlag, integer, oneOf, segment } from '../parameters.ts'
import { isPending, oneNote, saved } from '../shared-schemas.ts'
import { limitedWrite, within } from '../within.ts'

const taskKey = string.max(64)
const oneTask = oneNote.extend({ key: taskKey })
const tick = oneTask.extend({
  done: boolean,
  today: calendarDay.optional(),
  repeat: ignoredField,
  otherMarks: ignoredField,
})
const minute = string.refine(isLocalMinute, 'expected a time as YYYY-MM-DDTHH:mm')
const postponing = oneTask.extend({ until: minute })
const adding = oneNote.extend({ line: string.regex(/^\S[^\r\n]*$/, 'expected one line of text') })
const isRuleText = (rule: string): boolean => fieldsIn(`Task 🔁 ${rule}`).rule?.text === rule
const rescheduling = oneTask.extend({
  day: calendarDay.nullish(),
  time: string.length(5).refine(isTimeOfDay, 'expected a time as HH:mm').nullish(),
  rule: string.refine(isRuleText, 'expected a rule such as "every week"').nullish(),
})
const undoing = oneNote.extend({
  undo: z.strictObject({ key: taskKey, before: string, after: string }),
})

const taskWrite = namedObject('TaskWrite', () => ({
  id: string,
  rev: int,
  state: saved,
  index: int.optional(),
  key: string,
  nextKey: stringOrNull,
  mark: string.optional(),
  unchanged: boolean.optional(),
  ruleUnderstood: z.literal(false).optional(),
}))

function presentTask({ key, nextKey, mark, hasEnded, undo }: ChangedTask) {
  return {
    key,
    nextKey,
    mark,
    unchanged: undo.before === undo.after || undefined,
    ruleUnderstood: hasEnded ? (false as const) : undefined,
  }
}

function change(
  member: { writes(): Writes },
  id: NoteId,
  wait: Wait,
  plan: (text: string) => TaskChange | null,
) {
  return changeTask(plan, (edit) => member.writes().change(id, edit, wait))
}

export const taskOperations = [
  guestMember
    .call('tasks/list', tasksRequest, (request, member, { within }) =>
      listTasks(member, request, within),
    )
    .route(
      'GET /v1/tasks',
      'List the open tasks, also those in progress, outside templates and the trash',
      {
        params: {
          by: oneOf('note', 'due'),
          limit: integer(1, tasksLimitMax, 1_000),
          dataNotes: flag,
          complete: flag,
          inProgress: ignoredFlag,
          within,
        },
        output: taskPage,
      },
    ),
  guestMember.call('tasks/done', taskFilter, (filter, member) => listDoneTasks(member, filter)),
  onMember.call(
    'tasks/set-in-time',
    oneNote.extend({ remindAt: minute }),
    ({ id, remindAt }, member) => member.taskHistory.wasSetInTime(id, remindAt),
  ),
  guestMember.write('tasks/add', adding, ({ id, line }, member, { wait }) =>
    member.writes().change(id, taskAppended(line), wait),
  ),
  guestMember
    .write(
      'tasks/tick',
      tick,
      async ({ id, key, done, today }, member, { wait }): ReturnType<typeof change> => {
        const { clock } = member
        const { nextDay } = await import('../../../../src-shared/tasks/recurrence.ts')
        const calendar = { today: today ?? localTimeOf(new Date(clock.wall())).date, nextDay }
        return change(member, id, wait, (text) => checkTask(text, key, done, calendar))
      },
      ({ task }) => task,
    )
    .route('PATCH /v1/notes/{id}/tasks/{key}', 'Check or uncheck a task, which may repeat it', {
      params: { ...limitedWrite, key: segment, otherMarks: ignoredFlag },
      output: taskWrite,
      isPending,
      present: ({ task, ...write }) => ({
        ...write,
        ...presentTask(task),
        state: write.state === 'saved' ? write.state : undefined,
      }),
    }),
  guestMember.write(
    'tasks/postpone',
    postponing,
    ({ id, key, until }, member, { wait }) =>
      change(member, id, wait, (text) =>
        rewriteTask(text, key, (line) => postponeLine(line, until)),
      ),
    ({ task }) => task,
  ),
  guestMember.write(
    'tasks/reschedule',
    rescheduling,
    ({ id, key, ...parts }, member, { wait }) =>
      change(member, id, wait, (text) =>
        rewriteTask(text, key, (line) => rescheduleInAgenda(line, parts)),
      ),
    ({ task }) => task,
  ),
  guestMember.write(
    'tasks/undo',
    undoing,
    ({ id, undo }, member, { wait }) =>
      change(member, id, wait, (text) => undoTaskChange(text, undo)),
    ({ task }) => task,
  ),
] as const
