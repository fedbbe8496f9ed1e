/** The settings of daily and weekly notes on their way from an imported vault, and into an export. */

import { ok } from '../../../src-shared/basics/outcome.ts'
import { cleanPath } from '../../../src-shared/daily/periodic-names.ts'
import { settingProblem } from '../../../src-shared/daily/setting-problem.ts'
import { isLiveMarkdown } from '../../../src-shared/daily/templates.ts'
import type { PeriodicSetting, VaultSetting } from '../../../src-shared/ipc/periodic.ts'
import { hasName } from '../../../src-shared/notes/scope.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { writeVaultSettings } from '../../logic/periodic/vault-settings.ts'
import {
  type DailyPorts,
  linkPathOf,
  namedNotes,
  periodicNotesOf,
  templateOf,
} from './note-finder.ts'
import { withSetting } from './settings.ts'

export interface Offer {
  readonly setting: PeriodicSetting
  /** How many days or weeks have a note with it. */
  readonly found: number
  readonly isCurrent: boolean
}

/** `into`: the notebook that the vault was imported into, or "". */
export async function offerOf(ports: DailyPorts, vault: VaultSetting, into: string): Result<Offer> {
  const { period, format, weeks } = vault
  const path = cleanPath(`${into}/${vault.template}`)
  const paths = vault.template === '' ? [] : [path, path.replace(/\.md$/i, '')]
  const template = ports.view
    .all()
    .find((note) => isLiveMarkdown(note) && hasName(paths, linkPathOf(ports, note)))
  const notebook = cleanPath(`${into}/${vault.folder}`) || null
  const setting = { period, format, weeks, notebook, template: template?.id ?? null }
  const problem = settingProblem(setting)
  if (problem !== null) return failWith('does-not-fit', problem)
  const offered = withSetting(ports, setting)
  const current = periodicNotesOf(ports, period)
  const isCurrent =
    current.isSet && JSON.stringify(current.setting) === JSON.stringify(offered.setting)
  return ok({ setting, found: (await namedNotes(ports, offered)).size, isCurrent })
}

/** The text of each file, by its path. Without a setting, there is none. */
export function exportedSettings(ports: DailyPorts): ReadonlyMap<string, string> {
  const settings = (['day', 'week'] as const).flatMap((period) => {
    const { setting, isSet } = periodicNotesOf(ports, period)
    if (!isSet) return []
    const template = templateOf(ports, setting)
    return {
      ...setting,
      folder: setting.notebook ?? '',
      template: template === null ? '' : linkPathOf(ports, template),
    }
  })
  return writeVaultSettings(settings)
}
