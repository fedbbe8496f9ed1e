/** Why a setting for daily or weekly notes is refused. */
import { type Message, message } from '../i18n/message.ts'
import type { PeriodicSetting } from '../ipc/periodic.ts'
import { validateNotebook } from '../notes/fields.ts'
import { notebookOfPath } from '../notes/file-names.ts'
import { validateTitle } from '../notes/replicated/command-check.ts'
import { addDays } from '../time/local-time.ts'
import { expandFormat } from '../time/moment-tokens.ts'
import { hasToken, PeriodicNames } from './periodic-names.ts'
import { isTemplate } from './templates.ts'

export const formatLengthMax = 200

export function settingProblem(setting: PeriodicSetting): Message | null {
  const { format, period } = setting
  if (format.length > formatLengthMax) return invalidName
  if (hasToken(expandFormat(format), /^[HhkmsSaAXxZ]/))
    return message(
      'daily.format-time',
      'A name can’t contain the time of day. Use MM for the month, and put words in square brackets, such as [Journal].',
    )
  const names = new PeriodicNames(setting)
  for (const date of trialDates()) {
    const path = names.pathOf(date)
    if (names.keyIn(path) !== names.keyOf(date))
      return period === 'day'
        ? message(
            'daily.format-day',
            '“{name}” doesn’t name exactly one day. Include the year, month and day, as in YYYY-MM-DD.',
            { name: path },
          )
        : message(
            'daily.format-week',
            '“{name}” doesn’t name exactly one week. Include the year and week, as in gggg-[W]ww.',
            { name: path },
          )
    const notebook = notebookOfPath(`${setting.notebook ?? ''}/${path}`)
    if ((validateTitle(names.titleOf(date)) ?? validateNotebook(notebook)) !== null)
      return invalidName
    if (isTemplate({ notebook, trashed: false }))
      return message(
        'daily.in-templates',
        'Notes in “Templates” are templates. Choose another notebook.',
      )
  }
  return null
}

const invalidName = message('daily.format-long', 'The name or its notebook is too long.')

/** A whole year, and each New Year of the 28 years after which the calendar repeats. */
function* trialDates(): Generator<string> {
  for (let day = 0; day < 366; day++) yield addDays('2028-01-01', day)
  for (let year = 2020; year < 2048; year++)
    for (let day = -7; day < 7; day++) yield addDays(`${year}-01-01`, day)
}
