/**
 * Draws a value of any kind. Nothing in it takes the focus: the layout has the keys, and its menu offers whatever has a
 * `data-action`, under that label.
 */

import { Icon, type IconNode, TriangleAlert } from 'lucide-react'
import {
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, Target, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { linkInValue } from '../../../../src-shared/markdown/front-matter-links.ts'
import { drawChips } from '../../../editor/preview/task-chips.ts'
import { labelOf } from '../../../markdown/link-label.ts'
import { classes } from '../../../ui/button.tsx'
import { createStore, useStore } from '../../../ui/store.ts'
import { cellHtml } from './cell-html.ts'
import { CellImage } from './cell-image.tsx'
import { cellMarkdown, datedText } from './cell-markdown.ts'
import { useCellPorts } from './cell-ports.ts'
import { cellText, isEmpty, isList } from './cell-text.ts'
import './cell-value.css'

/** More is not drawn of a list, and of a text in UTF-16 units. */
export const chipsMax = 30
export const shownLengthMax = 1_000

const address = /^(?:https?:\/\/|mailto:)\S+$/i

export function noteIn({ target }: ViewRow): NoteId | null {
  return target?.kind === 'note' ? target.id : null
}

interface CellValueProps {
  readonly cell: Cell
  /** The note from which links count. */
  readonly from: NoteId | null
}

export function CellValue({ cell, from }: CellValueProps): ReactNode {
  if (cell === null) return null
  if (typeof cell === 'boolean') return <Checkbox isChecked={cell} />
  if (typeof cell === 'string') return <TextValue text={cell} from={from} />
  if (typeof cell === 'number') return <span className="cell-text is-figure">{cellText(cell)}</span>
  if (isList(cell)) return <Chips items={cell.filter((item) => !isEmpty(item))} from={from} />
  switch (cell.kind) {
    case 'link':
      return <NoteLink {...cell} from={from} isMissing={cell.target === null} />
    case 'tag':
      return <Tag name={cell.name.replace(/^#/, '')} />
    case 'image':
      return <CellImage image={cell} />
    case 'icon':
      return <CellIcon name={cell.name} />
    case 'html':
      return <Html html={cell.html} />
    case 'markdown':
      return <Markdown text={cell.text} from={from} />
    case 'error':
      return (
        <span className="cell-text cell-error" title={cellText(cell)}>
          <TriangleAlert size={13} role="img" aria-label={t('Error')} /> {cellText(cell)}
        </span>
      )
    default:
      return <span className="cell-text is-figure">{cellText(cell).slice(0, shownLengthMax)}</span>
  }
}

export function Checkbox({ isChecked }: { readonly isChecked: boolean }) {
  return (
    <span
      className={classes('cell-checkbox', isChecked && 'is-checked')}
      role="img"
      aria-label={cellText(isChecked)}
    />
  )
}

function Chips({ items, from }: { readonly items: readonly Cell[]; readonly from: NoteId | null }) {
  const count = items.length - chipsMax
  const drawn = items.slice(0, chipsMax)
  const box = useRef<HTMLSpanElement>(null)
  const text = cellText(drawn).slice(0, shownLengthMax)
  const hidden = useHiddenChips(box, items.length, text)
  return (
    <span className="cell-list">
      <span ref={box} className="cell-chips">
        {drawn.map((item, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: items may be equal
          <span key={at} className="cell-chip">
            <CellValue cell={isList(item) ? cellText(item) : item} from={from} />
          </span>
        ))}
        {count > 0 ? (
          <span className="cell-chip">{t('{count, number} more', { count })}</span>
        ) : null}
      </span>
      {hidden > 0 ? (
        <span className="cell-more" data-count={hidden} title={text} aria-hidden />
      ) : null}
    </span>
  )
}

interface LinkProps {
  readonly label: string
  readonly className?: string | false
  readonly title?: string
  /** For the preview that the editor shows while the pointer rests on it. */
  readonly written?: string
  readonly onFollow: (event: globalThis.MouseEvent) => void
}

function Link({ label, className, title, written, onFollow }: LinkProps) {
  const follow = (event: MouseEvent): void => {
    if (event.button > 1) return
    event.preventDefault()
    event.stopPropagation()
    onFollow(event.nativeEvent)
  }
  const shown = label.slice(0, shownLengthMax)
  return (
    // biome-ignore lint/a11y: the layout has the keys for it
    <span
      role="link"
      className={classes('cell-text cell-link', className)}
      title={title}
      dir="auto"
      data-link={written}
      data-action={t('Open “{name}”', { name: shown.slice(0, 60) })}
      onClick={follow}
      onAuxClick={follow}
    >
      {shown}
    </span>
  )
}

interface NoteLinkProps {
  readonly label: string
  readonly written: string
  readonly target: Target | null
  readonly from: NoteId | null
  readonly isMissing?: boolean
}

function NoteLink({ label, written, target, from, isMissing = false }: NoteLinkProps) {
  const { follow } = useCellPorts()
  return (
    <Link
      label={label || t('Untitled')}
      className={isMissing && !/^\[.*\]\([a-z]+:/i.test(written) && 'is-missing'}
      written={written}
      onFollow={(event) => follow(from, linkInValue(written), target, event)}
    />
  )
}

function Tag({ name }: { readonly name: string }) {
  const { showTag } = useCellPorts()
  return <Link label={`#${name}`} className="is-tag" onFollow={() => showTag(name)} />
}

function TextValue({ text, from }: { readonly text: string; readonly from: NoteId | null }) {
  const { openAddress } = useCellPorts()
  if (address.test(text)) {
    const label = text.replace(/^(?:https?:\/\/(?:www\.)?|mailto:)/i, '')
    return <Link label={label} title={text} onFollow={(event) => openAddress(text, event)} />
  }
  const link = text.length > shownLengthMax ? null : linkInValue(text)
  if (link !== null)
    return <NoteLink label={labelOf(link)} written={text} target={null} from={from} />
  return (
    <span className="cell-text" dir="auto">
      {text.slice(0, shownLengthMax)}
    </span>
  )
}

/** Its pictures are left out, and its links ask before they open. */
function Html({ html }: { readonly html: string }) {
  const { openAddress } = useCellPorts()
  const box = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    let isCurrent = true
    void cellHtml(html).then((fragment) => {
      for (const anchor of fragment.querySelectorAll<HTMLElement>('a[data-href]')) {
        asLink(anchor, (event) => openAddress(anchor.dataset.href ?? '', event))
      }
      if (isCurrent) box.current?.replaceChildren(fragment)
    })
    return () => {
      isCurrent = false
    }
  }, [html, openAddress])
  return <span ref={box} className="cell-text cell-html" dir="auto" />
}

/** A task's text, with its dates as chips. */
export function TaskValue({ cell, from, isOpen }: CellValueProps & { readonly isOpen: boolean }) {
  const text = datedText(cell)
  if (text === null) return <CellValue cell={cell} from={from} />
  return <Markdown text={text} from={from} isOpenTask={isOpen} />
}

interface MarkdownProps {
  readonly text: string
  readonly from: NoteId | null
  /** Undefined: the text is no task. */
  readonly isOpenTask?: boolean
}

function Markdown({ text, from, isOpenTask }: MarkdownProps) {
  const { follow, openAddress, showTag } = useCellPorts()
  const box = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const links = new Map<HTMLElement, LinkProps['onFollow']>()
    const nodes = cellMarkdown(text, {
      link: (anchor, link) => links.set(anchor, (event) => follow(from, link, null, event)),
      address: (anchor, address) => links.set(anchor, (event) => openAddress(address, event)),
      tag: (pill, name) => links.set(pill, () => showTag(name)),
    })
    for (const [anchor, onFollow] of links) asLink(anchor, onFollow)
    box.current?.replaceChildren(...nodes)
    if (box.current !== null && isOpenTask !== undefined) drawChips(box.current, text, isOpenTask)
  }, [text, from, isOpenTask, follow, openAddress, showTag])
  return <span ref={box} className="cell-text cell-markdown" dir="auto" />
}

/** Like `Link`, for an element that React has not made. */
function asLink(anchor: HTMLElement, onFollow: LinkProps['onFollow']): void {
  anchor.role = 'link'
  anchor.className = 'cell-link'
  anchor.dataset.action = t('Open “{name}”', { name: anchor.textContent.slice(0, 60) })
  anchor.addEventListener('click', (event) => {
    event.stopPropagation()
    onFollow(event)
  })
}

const iconShapes = createStore<ReadonlyMap<string, IconNode> | null>(null)

/** Any of Lucide's icons. They load together, when the first is shown. An unknown name stays text. */
function CellIcon({ name }: { readonly name: string }) {
  const all = useStore(iconShapes)
  useEffect(() => {
    // Only a lost connection makes it fail, and the window already shows that.
    import('virtual:icon-shapes').then(
      (loaded) => iconShapes.set(loaded.shapes),
      () => undefined,
    )
  }, [])
  if (all === null) return null
  const shape = all.get(name.replace(/^lucide-/, ''))
  if (shape === undefined) return <span className="cell-text">{name}</span>
  return <Icon className="cell-icon" iconNode={shape} size={16} role="img" aria-label={name} />
}

/** How many of the `count` items have no chip in sight; 0 while all chips are. `content` changes whenever the chips do. */
function useHiddenChips(
  box: RefObject<HTMLElement | null>,
  count: number,
  content: string,
): number {
  const [measured, setMeasured] = useState({ content, hidden: 0 })
  useEffect(() => {
    const element = box.current
    if (element === null || count < 2) return
    const resizes = new ResizeObserver(() => {
      const { bottom, height } = element.getBoundingClientRect()
      const first = [...element.children].findIndex(
        (chip) => chip.getBoundingClientRect().top >= bottom,
      )
      const hidden = height === 0 || first < 0 ? 0 : count - first
      setMeasured((old) =>
        old.content === content && old.hidden === hidden ? old : { content, hidden },
      )
    })
    resizes.observe(element)
    return () => resizes.disconnect()
  }, [box, count, content])
  return measured.content === content ? measured.hidden : 0
}
