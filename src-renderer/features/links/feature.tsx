import type { Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { flushSync } from 'react-dom'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import { backlinksPanel } from '../../editor/view-settings.ts'
import type { EmbeddedTaskPort } from '../../markdown/rendering.ts'
import { useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import type { Feature } from '../../workspace/feature.tsx'
import { provideLinkActions } from '../../workspace/link-actions.ts'
import type { Services } from '../../workspace/services.ts'
import { BacklinksButtons, BacklinksPanel } from './backlinks.tsx'
import type { FollowingPorts } from './following.ts'
import { headingRename } from './heading-rename.ts'
import { confirmAddress } from './link-dialog.tsx'
import { type Inner, innerPorts } from './linked-content.ts'
import { noteLinks } from './note-links.ts'

interface LinksFeature extends Feature {
  /** The part of `editor` that says where links lead. */
  readonly resolving: Extension
  /** The part of `editor` that a card of a canvas has too. */
  readonly inText: Extension
  /** Makes the links and embeds of Markdown outside a note work. */
  renderPorts(view: EditorView, from: LinkOrigin, task?: EmbeddedTaskPort): Inner
}

export function linksFeature(services: Services, openDay: FollowingPorts['openDay']): LinksFeature {
  const { bridge, notices, sessions, store, browse, router, dialogs, layout, workspace } = services
  const toggleBacklinks = (): void => {
    layout.showNotes('main')
    flushSync(() => backlinksPanel.set(backlinksPanel.get() === 'closed' ? 'open' : 'closed'))
    const panel = document.querySelector<HTMLElement>('.is-active .backlinks')
    if (panel !== null) panel.focus()
    else if (!isTouch()) workspace.focus()
  }
  const { resolving, inText, inNote, actions, content } = noteLinks(bridge, {
    notices,
    sessions,
    summary: (id) => store.get().byId.get(id),
    openAt: router.openAt,
    openDay,
    openOutside: (address) => confirmAddress(dialogs, address),
    showTag: (tag) => {
      browse.search('')
      browse.show({ kind: 'tag', tag })
      if (isTouch()) layout.reveal('list')
    },
  })
  const heading = headingRename(services)
  return {
    commands: { 'go.backlinks': toggleBacklinks, 'heading.rename': heading.run },
    editor: [inText, inNote, heading.editor],
    resolving,
    inText,
    renderPorts: (view, from, task) => innerPorts({ ...content, task }, view, from, []),
    providers: [provideLinkActions(actions)],
    slots: {
      belowText: Backlinks,
      footerStart: ({ note }) => (note.trashed ? null : <BacklinksButtons id={note.id} />),
    },
  }
}

function Backlinks({ note }: { readonly note: NoteSummary }) {
  const isOpen = useStore(backlinksPanel) === 'open'
  return isOpen && !note.trashed ? <BacklinksPanel id={note.id} /> : null
}
