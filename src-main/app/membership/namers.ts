/** The kinds of things that can name a note, a notebook, a tag or a file. Each rename and each undo goes through all of them, in order. */
import type { DailyPorts } from '../../features/daily/note-finder.ts'
import { SettingRenames } from '../../features/daily/setting-renames.ts'
import {
  type FilePlanPorts,
  planCanvases,
  planFileLinks,
} from '../../features/links/renaming/file-plan.ts'
import { planNoteLinks } from '../../features/links/renaming/link-plan.ts'
import type { Namer } from '../../features/links/renaming/namers.ts'
import { planTagsInTexts } from '../../features/links/renaming/rename-all.ts'
import { ViewSpecRenames } from '../../features/views/view-spec-renames.ts'

export function createNamers(
  ports: FilePlanPorts,
  daily: Omit<DailyPorts, 'links'>,
): readonly Namer[] {
  return [
    { plan: (things) => planNoteLinks(ports, things) },
    { plan: async (things) => planTagsInTexts(ports, things) },
    { plan: (things, moves) => planFileLinks(ports, things, moves) },
    { plan: (things, moves) => planCanvases(ports, things, moves) },
    // After the canvases, because it may wait for a conversion, and they must be as the links were planned for them.
    new ViewSpecRenames({ ...ports, links: ports }),
    new SettingRenames({ ...daily, links: ports }),
  ]
}
