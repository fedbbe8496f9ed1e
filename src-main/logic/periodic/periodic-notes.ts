/** Which note is that of a day or a week, by the settings in the notes' fields. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { cleanPath, PeriodicNames } from '../../../src-shared/daily/periodic-names.ts'
import { usualFormats, usualNames } from '../../../src-shared/daily/templates.ts'
import type { Period, PeriodicSetting } from '../../../src-shared/ipc/periodic.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { sundayWeeks } from '../../../src-shared/time/weeks.ts'
import { latestNamings, type SettingRecord } from './setting-records.ts'

/** Every device derives the same id, so this must never change. `attempt` counts the ids of that key that were purged or moved away. */
export function periodicNoteId(period: Period, key: string, attempt: number): NoteId {
  return sha256Hex(`quire ${period === 'day' ? 'daily' : 'weekly'} note ${key} ${attempt}`).slice(
    0,
    32,
  )
}

export class PeriodicNotes {
  readonly setting: PeriodicSetting
  /** The current one first. Empty: nothing was set. */
  readonly records: readonly SettingRecord[]
  readonly names: PeriodicNames
  /** Two with the same period and version read every path alike. */
  readonly version: string
  readonly #allNames: readonly PeriodicNames[]
  /** Those of the other period, if weekly notes are set up. */
  readonly #other: PeriodicNotes | null

  /** `all`: the records of both periods, the newest first. */
  constructor(period: Period, all: readonly SettingRecord[], other?: PeriodicNotes) {
    this.records = latestNamings(all.filter(({ setting }) => setting.period === period))
    this.version = all.map(({ field }) => field).join()
    const weekly = all.find(({ setting }) => setting.period === 'week')
    const weeks = (weekly ?? all[0])?.setting.weeks ?? sundayWeeks
    const usual = {
      period,
      format: usualFormats[period],
      notebook: usualNames[period],
      template: null,
      weeks,
    }
    this.setting = { ...(this.records[0]?.setting ?? usual), weeks }
    this.names = new PeriodicNames(this.setting)
    // Notes from before the first setting have the usual name.
    const others = [...this.records.map(({ setting }) => setting), usual].filter(
      (each) => each.format !== this.setting.format || each.weeks !== weeks,
    )
    this.#allNames = [this.names, ...others.map((each) => new PeriodicNames(each))]
    this.#other =
      weekly === undefined
        ? null
        : (other ?? new PeriodicNotes(period === 'day' ? 'week' : 'day', all, this))
  }

  get isSet(): boolean {
    return this.records.length > 0
  }

  /** Notebook and title of a new note. */
  pathOf(date: string): string {
    return cleanPath(`${this.setting.notebook ?? ''}/${this.names.pathOf(date)}`)
  }

  /** The key that a note's path names. A week may be named like its first day; such a note is only one of the two. */
  keyIn(path: string, id?: NoteId): string | null {
    const key = this.#read(path, id)
    if (key === null || this.#other === null) return key
    const otherKey = this.#other.#read(path, id)
    if (otherKey === null) return key
    const lead = this.#claim(path, key, id) - this.#other.#claim(path, otherKey, id)
    return lead > 0 || (lead === 0 && this.setting.period === 'day') ? key : null
  }

  /** The id counts most, then the whole path, then the deeper notebook. */
  #claim(path: string, key: string, id: NoteId | undefined): number {
    const { period, notebook } = this.setting
    if (periodicNoteId(period, key, 0) === id) return Number.POSITIVE_INFINITY
    return (
      [this.pathOf(key), notebook ?? ''].find((place) => isInNotebook(path, place))?.length ?? 0
    )
  }

  /** Formats can read one name differently, as `DD-MM` and `MM-DD` do. Then the note's id decides, or else the newer format. */
  #read(path: string, id?: NoteId): string | null {
    const keys = [...new Set(this.#allNames.flatMap((names) => names.keyIn(path) ?? []))]
    const isOwn = (key: string) =>
      keys.length > 1 && periodicNoteId(this.setting.period, key, 0) === id
    return keys.find(isOwn) ?? keys[0] ?? null
  }
}
