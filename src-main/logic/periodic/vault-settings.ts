/** The files in which Obsidian, and its plug-ins Periodic Notes and Calendar, keep the settings of daily and weekly notes. */
import { isFields } from '../../../src-shared/basics/json.ts'
import { cleanPath } from '../../../src-shared/daily/periodic-names.ts'
import { usualFormats } from '../../../src-shared/daily/templates.ts'
import {
  type Period,
  type VaultSetting,
  vaultSetting,
  weekRule,
} from '../../../src-shared/ipc/periodic.ts'
import { vaultSettingsFiles as files } from '../../../src-shared/notes/file-names.ts'
import { weekdayNames } from '../../../src-shared/time/moment-tokens.ts'
import { type WeekRule, weeksOfRegion } from '../../../src-shared/time/weeks.ts'

type Fields = Readonly<Record<string, unknown>>

const weekdays = weekdayNames.map((name) => name.toLowerCase())
const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {})
const textOf = (value: unknown): string => (typeof value === 'string' ? value.trim() : '')

/** `json`: the content of each file, by its path below the vault's folder `root`. As in Obsidian, Periodic Notes goes first. */
export function readVaultSettings(
  json: ReadonlyMap<string, unknown>,
  root: string,
  language: string,
): readonly VaultSetting[] {
  const enabled = json.get(files.plugIns)
  const plugIn = (id: string, file: string): Fields =>
    Array.isArray(enabled) && !enabled.includes(id) ? {} : fieldsOf(json.get(file))
  const calendar = plugIn('calendar', files.calendar)
  const periodic = activeSet(plugIn('periodic-notes', files.periodic))
  const weekly = {
    format: calendar.weeklyNoteFormat,
    folder: calendar.weeklyNoteFolder,
    template: calendar.weeklyNoteTemplate,
  }
  const hasWeekly = calendar.showWeeklyNote === true || Object.values(weekly).some(textOf)
  const inVault = (path: unknown) =>
    cleanPath(
      `${root}/${textOf(path)
        .replaceAll('\\', '/')
        .replace(/^\.(?:\/|$)/, '')}`,
    ).normalize('NFC')
  const settingOf = (period: Period, first: unknown, second: unknown): VaultSetting[] => {
    const found = fieldsOf(first).enabled === true ? first : second
    if (!isFields(found)) return []
    const template = textOf(found.template ?? found.templatePath)
    const { data } = vaultSetting.safeParse({
      period,
      format: textOf(found.format) || usualFormats[period],
      weeks: weeksOf(calendar, language),
      folder: inVault(found.folder),
      template: template && inVault(template),
    })
    return data === undefined ? [] : [data]
  }
  return [
    ...settingOf('day', periodic.day ?? periodic.daily, json.get(files.daily)),
    ...settingOf('week', periodic.week ?? periodic.weekly, hasWeekly && weekly),
  ]
}

/** Version 1 of Periodic Notes has several sets of settings. */
function activeSet(data: Fields): Fields {
  const sets = Array.isArray(data.calendarSets) ? data.calendarSets.map(fieldsOf) : []
  return sets.find(({ id }) => id === data.activeCalendarSet) ?? sets[0] ?? data
}

function weeksOf({ weekStart, localeOverride, januaryDay }: Fields, language: string): WeekRule {
  const usual = weeksOfRegion(textOf(localeOverride).replace('system-default', '') || language)
  const firstDay = weekdays.indexOf(textOf(weekStart).toLowerCase())
  if (firstDay < 0) return usual
  // In Moment, the day of January moves along with the first day of the week.
  const rule = { firstDay, januaryDay: januaryDay ?? usual.januaryDay + firstDay - usual.firstDay }
  return weekRule.safeParse(rule).data ?? { ...usual, firstDay }
}

/** The text of each file, by its path. Only Quire reads `januaryDay`. */
export function writeVaultSettings(settings: readonly VaultSetting[]): ReadonlyMap<string, string> {
  const texts = new Map<string, string>()
  const write = (path: string, content: Fields) => texts.set(path, JSON.stringify(content, null, 2))
  const day = settings.find(({ period }) => period === 'day')
  const week = settings.find(({ period }) => period === 'week')
  const weeks = (week ?? day)?.weeks
  if (day !== undefined)
    write(files.daily, { format: day.format, folder: day.folder, template: day.template })
  if (weeks !== undefined)
    write(files.calendar, {
      weekStart: weekdays[weeks.firstDay],
      januaryDay: weeks.januaryDay,
      weeklyNoteFormat: week?.format,
      weeklyNoteFolder: week?.folder,
      weeklyNoteTemplate: week?.template,
    })
  return texts
}
