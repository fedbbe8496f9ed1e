/** Another note, or a part of it, as it is now: for embeds and previews. */

import type { EditorView } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import type { LinkedNote } from '../../../src-shared/ipc/links.ts'
import { type Anchor, anchoredSpan, anchoredText } from '../../../src-shared/links/anchors.ts'
import { frontMatterOf, valuesUnder } from '../../../src-shared/markdown/front-matter.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { definitionsOf, withDefinitions } from '../../../src-shared/markdown/moved-definitions.ts'
import { unlessLost } from '../../bridge/bridge.ts'
import { offerItems } from '../../bridge/context-items.ts'
import {
  fileOf,
  fileWidget,
  followToFile,
  hasFileEnding,
  whenKnown,
} from '../../editor/media/embedded-files.ts'
import { drawingPainter, meansDrawing, placeDrawing } from '../../editor/preview/drawings.ts'
import { addressItems, noteLinkItems } from '../../editor/preview/link-items.ts'
import { asNoteLink } from '../../editor/preview/link-targets.ts'
import { renderMarkdown } from '../../editor/preview/render-markdown.ts'
import { viewDrawer } from '../../editor/preview/view-fence.ts'
import { element } from '../../editor/preview/widgets.ts'
import { withoutTitleLine } from '../../editor/title/title-display.ts'
import { foundLink } from '../../markdown/file-links.ts'
import type { Embed, EmbeddedTaskPort, RenderPorts } from '../../markdown/rendering.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { Following, Gesture } from './following.ts'
import type { LinkStore } from './link-store.ts'

/** Embeds inside embeds become links beyond this depth, and beyond this number in one note. */
const embedDepthMax = 3
const nestedEmbedsMax = 20
/** More of a text is not shown, in UTF-16 units. */
const visibleLengthMax = 50_000

export interface ContentPorts {
  readonly store: LinkStore
  readonly following: Following
  showTag(tag: string): void
  summary(id: NoteId): NoteSummary | undefined
  /** Without it, the boxes of tasks stay disabled. */
  readonly task?: EmbeddedTaskPort | undefined
}

export interface EmbedTarget {
  readonly target: LinkedNote
  readonly anchor: Anchor
  /** What follows the embed's name. It may give a drawing its width and side. */
  readonly label?: string
}

export interface LinkedContent {
  readonly element: HTMLElement
  destroy(): void
}

export function keyOf(id: NoteId | null, { heading, block }: Anchor): string {
  return JSON.stringify([id, heading, block])
}

/** `outer`: the keys of the contents that this one stands in, so that a cycle ends in a link. */
export function linkedContent(
  ports: ContentPorts,
  view: EditorView,
  { target, anchor, label = '' }: EmbedTarget,
  outer: readonly string[],
): LinkedContent {
  const name = [target.title || t('Untitled'), ...(anchor.heading?.split('#') ?? [])].join(' › ')
  const title = element('a', 'linked-title', [escapeBidi(name)])
  title.dir = 'auto'
  onFollow(title, (event) => ports.following.open(target.id, anchor, event))
  const body = element('div', 'linked-body')
  const chain = [...outer, keyOf(target.id, anchor)]
  let visible: string | null | undefined
  let visibleSource: string | null = null
  let latest = ''
  let inner: Inner | null = null
  const unfollow = ports.store.followText(target.id, (stored) => {
    // A link by id may lead to a canvas or a view spec.
    const text = stored && asMarkdown(ports.summary(target.id)?.dataKind ?? null, stored)
    const paint = text !== null && meansDrawing(text, anchor) && view.state.facet(drawingPainter)
    const part = text === null || paint ? text : partOf(text, { target, anchor })
    latest = text ?? ''
    const source = part === null || paint ? part : shownSource(part, latest, anchor)
    if (part === visible && source === visibleSource) return
    visible = part
    visibleSource = source
    inner?.destroy()
    if (paint && part !== null) {
      return void paint(part, target.id, false).then((picture) => {
        if (visible !== part) return
        onFollow(picture, (event) => ports.following.open(target.id, whole, event))
        body.replaceChildren(placeDrawing(picture, label))
        view.requestMeasure()
      })
    }
    inner = innerPorts(ports, view, target.id, chain)
    if (part === null || part.trim() === '')
      body.replaceChildren(remark(emptyMessage(latest, part, anchor)))
    else {
      const embedded = () => ({ note: target.id, text: latest, anchor, source: part })
      const { element: rendered, ready } = renderMarkdown(source ?? '', {
        ...inner,
        task: (box, at) =>
          at < Math.min(part.length, visibleLengthMax) && ports.task?.(box, at, embedded),
      })
      const rest = part.length > visibleLengthMax ? [remark(t('Open the note to read more.'))] : []
      body.replaceChildren(rendered, ...rest)
      void ready.then(() => view.requestMeasure())
    }
    view.requestMeasure()
  })
  return {
    element: element('div', 'linked-content', [title, body]),
    destroy: () => {
      unfollow()
      inner?.destroy()
    },
  }
}

/** The start of the part, followed by the definitions that a section or a block needs from the rest of its note. */
function shownSource(part: string, text: string, anchor: Anchor): string {
  const shown = part.slice(0, visibleLengthMax)
  const isPart = anchor.heading !== null || anchor.block !== null
  const span = isPart && shown.includes('[') ? anchoredSpan(text, anchor) : null
  const source = withDefinitions(shown, (span && definitionsOf(text, [span])) ?? '')
  // Tasks are checked by their offsets.
  return source.startsWith(shown) ? source : shown
}

/** Without a first line that only repeats the title above it. */
function partOf(text: string, { target, anchor }: EmbedTarget): string | null {
  const part = anchoredText(text, anchor)
  if (part === null || anchor.block !== null) return part
  if (anchor.heading !== null) return part.replace(/^.*(?:\r?\n(?:[=-]+[ \t]*(?=\r?\n|$))?)?/, '')
  const body = withoutTitleLine(part, target.title)
  return body.trim() === '' ? propertiesOf(text) : body
}

/** For a note that has nothing else, such as a book or a person. */
function propertiesOf(text: string): string {
  const matter = frontMatterOf(text)
  const lines = matter?.fields.flatMap(({ key }) => {
    const values = valuesUnder(matter, key)
    return values.length === 0 ? [] : `- ${key}: ${values.join(', ')}`
  })
  return lines?.join('\n') ?? ''
}

function emptyMessage(text: string, part: string | null, { heading, block }: Anchor): string {
  if (part !== null && heading !== null) return t('This section is empty.')
  if (part !== null)
    return text.trim() === '' ? t('This note is empty.') : t('This note has only a title.')
  if (block !== null) return t('Block not found in this note.')
  return heading === null ? t('This note was deleted.') : t('Heading not found in this note.')
}

function remark(message: string): HTMLElement {
  return element('p', 'linked-remark', [message])
}

export interface Inner extends RenderPorts {
  destroy(): void
}

/** Links and embeds inside the content count from its own note, or from its canvas. */
export function innerPorts(
  ports: ContentPorts,
  view: EditorView,
  from: LinkOrigin,
  chain: readonly string[],
): Inner {
  const { store, following } = ports
  const links = new Map<HTMLElement, MarkdownLink>()
  const nested: LinkedContent[] = []
  let isDestroyed = false
  const dim = (link: MarkdownLink, anchor: HTMLElement): void => {
    if (store.target(from, asNoteLink(link)) !== null) return anchor.classList.remove('is-missing')
    const file = () => fileOf(view.state, link, from)
    whenKnown(
      view.state,
      () => file() !== undefined,
      () => anchor.classList.toggle('is-missing', file() === null),
    )
  }
  const unsubscribe = store.subscribe(() => links.forEach(dim))
  const embedNote = async (link: MarkdownLink): Promise<Node | null> => {
    const target = await store.resolve(from, asNoteLink(link)).catch(unlessLost)
    const isFull = chain.length > embedDepthMax || nested.length >= nestedEmbedsMax
    if (!target || isDestroyed || isFull || chain.includes(keyOf(target.id, link))) return null
    const content = linkedContent(
      ports,
      view,
      { target, anchor: link, label: link.label ?? '' },
      chain,
    )
    nested.push(content)
    return element('div', 'note-embed', [content.element])
  }
  const embedFile = async ({ link, destination, alt, width }: Embed): Promise<Node | null> => {
    const picture = { link: link === null ? destination : foundLink(link).link, alt, width }
    return (await fileWidget(view, picture, from))?.toDOM(view) ?? null
  }
  const isToNote = (link: MarkdownLink) =>
    !link.isExternal && !link.isLoose && !hasFileEnding(link.path)
  return {
    link: (anchor, link) => {
      // An attachment is opened from its own note.
      if (isToNote(link)) {
        links.set(anchor, link)
        dim(link, anchor)
      }
      const follow = (event: Gesture): void => {
        const openNote = () =>
          isToNote(link)
            ? following.follow(from, asNoteLink(link), event)
            : following.open(from, whole, event)
        followToFile(view.state, link, event, openNote, from)
      }
      onFollow(anchor, follow)
      const source = link.kind === 'wiki' ? `[[${link.destination}]]` : link.destination
      anchor.oncontextmenu = (event) => offerItems(event, noteLinkItems(source, follow))
    },
    address: (anchor, address) => {
      anchor.title = escapeBidi(address)
      onFollow(anchor, (event) => following.openAddress(address, event))
      anchor.oncontextmenu = (event) =>
        offerItems(event, addressItems(address, following.openAddress))
    },
    tag: (pill, name) => onFollow(pill, () => ports.showTag(name)),
    view: (source, language) => view.state.facet(viewDrawer)?.(source, from, language),
    embed: (embed) =>
      embed.link !== null && isToNote(embed.link) ? embedNote(embed.link) : embedFile(embed),
    destroy: () => {
      isDestroyed = true
      unsubscribe()
      for (const content of nested) content.destroy()
    },
  }
}

const whole: Anchor = { heading: null, block: null }

function onFollow(target: HTMLElement, follow: (event: Gesture) => void): void {
  target.role = 'link'
  target.tabIndex = 0
  const handle = (event: Gesture): void => {
    if (event instanceof KeyboardEvent ? event.key !== 'Enter' : event.button > 1) return
    event.preventDefault()
    event.stopPropagation()
    follow(event)
  }
  for (const type of ['click', 'auxclick', 'keydown'] as const)
    target.addEventListener(type, handle)
}
