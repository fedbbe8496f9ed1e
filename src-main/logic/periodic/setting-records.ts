/** The settings of daily and weekly notes as note fields. Each save is a record with a field of its own, so none overwrites another. */
import { z } from 'zod'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { jsonIn } from '../../../src-shared/basics/json.ts'
import { type PeriodicSetting, periodicSetting } from '../../../src-shared/ipc/periodic.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'

export interface SettingRecord {
  readonly setting: PeriodicSetting
  /** Above that of every record that its author knew. */
  readonly order: number
  readonly field: string
  readonly value: string
}

const prefix = 'periodic'
const stored = z.object({ version: z.literal(1), order: z.int(), setting: periodicSetting })

export function recordOf(setting: PeriodicSetting, order: number): SettingRecord {
  const value = JSON.stringify({ version: 1, order, setting })
  return { setting, order, field: fieldFor(value), value }
}

/** Field names hold letters only. */
function fieldFor(value: string): string {
  return (
    prefix +
    sha256Hex(value)
      .slice(0, 16)
      .replace(/\d/g, (digit) => 'ABCDEFGHIJ'.charAt(Number(digit)))
  )
}

export function hasRecords(fields: FieldMap): boolean {
  return Object.keys(fields).some((field) => field.startsWith(prefix))
}

/** Each once, the newest first. Those of another version are ignored. */
export function recordsIn(notes: Iterable<FieldMap>): readonly SettingRecord[] {
  const values = new Set<string>()
  for (const fields of notes)
    for (const field in fields) if (field.startsWith(prefix)) values.add(String(fields[field]))
  const records = [...values].flatMap((value) => {
    const { data } = stored.safeParse(jsonIn(value))
    return data === undefined ? [] : { ...data, field: fieldFor(value), value }
  })
  return records.sort((a, b) => b.order - a.order || compareCodeUnits(a.value, b.value))
}

/** Names in this many formats are recognized: the current one, and the latest before it. */
export const formatsMax = 8

/** Of one period's records, the newest for each way of naming. */
export function latestNamings(records: readonly SettingRecord[]): readonly SettingRecord[] {
  const namings = records.map(({ setting: { format, weeks } }) =>
    [format, weeks.firstDay, weeks.januaryDay].join(),
  )
  return records.filter((_, at) => namings.indexOf(namings[at] ?? '') === at).slice(0, formatsMax)
}
