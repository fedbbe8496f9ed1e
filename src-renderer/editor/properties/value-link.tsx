import type { EditorView } from '@codemirror/view'
import type { MouseEvent, ReactNode } from 'react'
import { linkInValue } from '../../../src-shared/markdown/front-matter-links.ts'
import { labelOf } from '../../markdown/link-label.ts'
import { classes } from '../../ui/button.tsx'
import { linkPorts } from '../preview/link-ports.ts'
import { followLink, isMissing } from '../preview/links.ts'

const address = /^(?:https?:\/\/|mailto:)\S+$/i

export function isLink(text: string): boolean {
  return address.test(text) || linkInValue(text) !== null
}

interface ValueLinkProps {
  readonly view: EditorView
  readonly text: string
  /** The value is a tag, which is searched for. */
  readonly isTag?: boolean
}

/** A value that opens if it is a link or a tag; any other is plain text. */
export function ValueLink({ view, text, isTag = false }: ValueLinkProps): ReactNode {
  const ports = view.state.facet(linkPorts)
  const link = linkInValue(text)
  const button = (label: string, open: (event: MouseEvent) => void, className?: string | false) => (
    <button
      type="button"
      className={classes('property-link truncated', className)}
      title={link === null || link.isExternal ? (link?.destination ?? text) : undefined}
      data-link={link === null ? undefined : text}
      dir="auto"
      onClick={open}
    >
      {label}
    </button>
  )
  if (link !== null) {
    const open = ({ nativeEvent }: MouseEvent) => followLink(view, link, nativeEvent)
    return button(labelOf(link), open, isMissing(view.state, link) && 'is-missing')
  }
  if (address.test(text)) return button(text, () => ports.openAddress(text))
  if (isTag) return button(text, () => ports.searchTag(text.replace(/^#/, ''), view), 'is-tag')
  return <span dir="auto">{text}</span>
}
