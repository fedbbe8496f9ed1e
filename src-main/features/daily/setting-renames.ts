/** Keeps the journal together when its notebook is renamed, and with its template when that one's notebook is. */
import { isSameValue } from '../../../src-shared/basics/json.ts'
import { settingProblem } from '../../../src-shared/daily/setting-problem.ts'
import { isUsualTemplate } from '../../../src-shared/daily/templates.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import type { Period, PeriodicSetting } from '../../../src-shared/ipc/periodic.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import { afterChange } from '../../core/link-index/name-changes.ts'
import type { PathChange, RenamePlan } from '../../core/notes/renaming/rename-job.ts'
import { type DailyPorts, periodicNotesOf, templateOf } from './note-finder.ts'
import { currentSettings, holdersOf, holdingEdits, withSetting } from './settings.ts'

interface Followed {
  readonly change: NameChange
  readonly before: PeriodicSetting
  readonly after: PeriodicSetting
}

export class SettingRenames {
  readonly #ports: DailyPorts
  readonly #latest = new Map<Period, Followed>()

  constructor(ports: DailyPorts) {
    this.#ports = ports
  }

  /** If a setting cannot have the new name, it stays. */
  async plan({ change }: { readonly change?: NameChange }): Promise<Partial<RenamePlan>> {
    if (change?.what !== 'notebook') return {}
    const renamed = (name: string | null) => name && nameAfterRename(name, change, isSameName)
    const current = currentSettings(this.#ports)
    const changes: PathChange[] = []
    for (const period of ['day', 'week'] as const) {
      // The first setting fixes the weeks for all devices.
      const before = { ...current[period], weeks: current.weeks ?? weeksOfRegion(userRegion()) }
      const used = templateOf(this.#ports, before)
      const isLost =
        used !== null &&
        isUsualTemplate(used, period) &&
        !isUsualTemplate({ ...used, notebook: renamed(used.notebook) }, period)
      const template = isLost ? used.id : before.template
      const after = { ...before, notebook: renamed(before.notebook), template }
      if (isSameValue(before, after) || settingProblem(after) !== null) continue
      this.#latest.set(period, { change, before, after })
      changes.push(...(await this.#saving(after, change)))
    }
    return { changes }
  }

  async planRestoring(undone: NameChange): Promise<Partial<RenamePlan>> {
    const changes: PathChange[] = []
    for (const [period, { change, before, after }] of this.#latest) {
      const { setting } = periodicNotesOf(this.#ports, period)
      if (isSameValue([change, after], [undone, setting]))
        changes.push(...(await this.#saving(before)))
    }
    return { changes }
  }

  /** Without a note that could hold the setting there is no journal, and nothing is saved. */
  async #saving(setting: PeriodicSetting, change?: NameChange): Promise<readonly PathChange[]> {
    const ports = this.#ports
    const { notes } = ports.links
    const periodic = withSetting(ports, setting)
    const field = periodicNotesOf(ports, setting.period).records[0]?.field ?? ''
    const holder = [...notes.ids()].find((id) => ports.view.metadata(id)?.fields[field])
    const usual = await holdersOf(ports, periodic)
    return (usual.length > 0 ? usual : [holder ?? '']).flatMap((id) => {
      const note = notes.note(id)
      if (note === null) return []
      const { folder, name } = namesOf(note)
      const from = { folder, name }
      const wishes = holdingEdits(ports, id, periodic)
      return { id, from, to: afterChange(from, change), wishes, rivals: [] }
    })
  }
}
