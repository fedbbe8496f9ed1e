import { useMemo, useState } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Target } from '../../../../src-shared/ipc/views.ts'
import type { MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import { useCommands } from '../../../commands/commands.ts'
import { hasFileEnding } from '../../../editor/media/embedded-files.ts'
import { asNoteLink } from '../../../editor/preview/link-targets.ts'
import { useNotices } from '../../../ui/announce.ts'
import { createService } from '../../../ui/service.ts'
import { type LinkActions, useLinkActions } from '../../../workspace/link-actions.ts'
import { type Where, whereForLink } from '../../../workspace/open-options.ts'
import { useRouter } from '../../../workspace/router.ts'

/** What the cells of one view need from the window. */
export interface CellPorts extends Pick<LinkActions, 'openAddress' | 'showTag'> {
  /** The row of a group has no target, and opens nothing. */
  open(target: Target | null, where: Where): void
  readonly hasTabs: boolean
  /** `from` is the row's note. Without a target, the link's note is sought, and created if there is none. */
  follow(
    from: NoteId | null,
    link: MarkdownLink | null,
    target: Target | null,
    event: MouseEvent,
  ): void
  /** The sites whose pictures the user has asked to see in this view. */
  readonly hosts: ReadonlySet<string>
  allowHost(host: string): void
}

export const [useCellPorts, provideCellPorts] = createService<CellPorts>()

export function useNewCellPorts(): CellPorts {
  const router = useRouter()
  const notices = useNotices()
  const links = useLinkActions()
  const hasTabs = useCommands().has('tab.new')
  const [hosts, setHosts] = useState<ReadonlySet<string>>(new Set())
  return useMemo(() => {
    const open: CellPorts['open'] = (target, where) => {
      if (target?.kind === 'note') router.openAt(target.id, { where })
      else if (target !== null) router.openFile(target.path, { where })
    }
    const follow: CellPorts['follow'] = (from, link, target, event) => {
      const hasFragment = target?.kind === 'note' && (link?.heading ?? link?.block ?? null) !== null
      if (target !== null && !hasFragment) open(target, whereForLink(event))
      else if (link === null) return
      else if (link.isExternal) links.openAddress(link.path, event)
      else if (target !== null || !hasFileEnding(link.path))
        links.follow(from, asNoteLink(link), event)
      else notices.notify(t('Couldn’t find the attachment “{name}”.', { name: link.path }))
    }
    const allowHost = (host: string): void => setHosts((old) => new Set([...old, host]))
    return {
      openAddress: links.openAddress,
      showTag: links.showTag,
      open,
      hasTabs,
      follow,
      hosts,
      allowHost,
    }
  }, [router, notices, links, hosts, hasTabs])
}
