import { EditorState } from '@codemirror/state'
import { Suspense, useLayoutEffect, useRef } from 'react'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { fileLinkOf } from '../../../src-shared/files/links.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { renderMarkdown } from '../../editor/preview/render-markdown.ts'
import { propertiesField } from '../../editor/properties/properties-state.ts'
import { propertyList } from '../../editor/properties/property-list.ts'
import { setOwnTitle, titleDisplay, titleDisplayOf } from '../../editor/title/title-display.ts'
import { element } from '../../markdown/element.ts'
import type { Embed } from '../../markdown/rendering.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Contained } from '../../ui/contained.tsx'
import { usePaintDrawing } from '../../workspace/drawing-mode.ts'
import { Slot } from '../../workspace/feature.tsx'
import { VersionText } from './version-text.tsx'

/** A text is rendered in one step, so a longer one is shown as source. UTF-16 units. */
export const renderedLengthMax = 100_000

/** What rendering a version needs to know about its note. */
export interface VersionContext {
  readonly note: NoteId
  readonly kind: DataKind | undefined
  /** Null: the text's first line is the title. */
  ownTitle(): string | null
  /** Null: the link names no picture that can be shown. */
  pictureUrl(link: string): Promise<string | null>
}

interface RenderedVersionProps {
  readonly context: VersionContext
  readonly text: string
}

/** A version as in the reading view, but only to look at: its boxes and links do nothing. */
export function RenderedVersion({ context, text }: RenderedVersionProps) {
  if (text.trim() === '') return <p className="history-hint">{t('This version is empty.')}</p>
  if (context.kind !== undefined) {
    return (
      <>
        <p className="version-caveat">
          {context.kind === 'base'
            ? t(
                'These rows are today’s notes. Only the base’s filters, columns and layout are from that time.',
              )
            : t('Notes, files and views on this canvas are shown as they are today.')}
        </p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, which needs the keyboard too. */}
        <section className="version-text is-rendered" aria-label={t('Preview')} tabIndex={0}>
          <Contained fallback={t('This view couldn’t be shown.')}>
            <Suspense>
              <Slot name="dataVersion" kind={context.kind} note={context.note} text={text} />
            </Suspense>
          </Contained>
        </section>
      </>
    )
  }
  if (text.length <= renderedLengthMax || isDrawing(text))
    return <Page context={context} text={text} />
  return (
    <>
      <p className="history-hint">
        {t('This version is very long, so it is shown as plain text.')}
      </p>
      <VersionText before={null} after={text} />
    </>
  )
}

function Page({ context, text }: RenderedVersionProps) {
  const container = useRef<HTMLElement>(null)
  const paint = usePaintDrawing()
  useLayoutEffect(() => {
    if (isDrawing(text)) {
      let isCurrent = true
      void paint(text, context.note, false).then(
        (drawing) => isCurrent && container.current?.replaceChildren(drawing),
      )
      return () => {
        isCurrent = false
      }
    }
    const { element: page } = renderMarkdown(withTitleHeading(text, context.ownTitle()), {
      address: (anchor, address) => {
        anchor.title = escapeBidi(address)
      },
      embed: (embed) => renderPicture(context, embed),
    })
    page.prepend(...propertyList(text))
    container.current?.replaceChildren(page)
    return undefined
  }, [context, text, paint])
  return (
    <section
      ref={container}
      className="version-text is-rendered"
      aria-label={t('Text of this version')}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, which needs the keyboard too.
      tabIndex={0}
    />
  )
}

/** Other embeds stay links: an embedded note would show today's text inside an old version. */
async function renderPicture(context: VersionContext, embed: Embed): Promise<Node | null> {
  const { link, destination, alt, width } = embed
  const src = await context.pictureUrl(link === null ? destination : fileLinkOf(link))
  if (src === null) return null
  return Object.assign(element('img'), { src, alt: alt || destination }, width && { width })
}

const heading = /^ {0,3}#{1,6}[ \t]|^.*\n {0,3}(?:=+|-+)[ \t]*(?:\n|$)/

/** The text to render: a plain first line that the editor would draw as the title becomes a heading. */
export function withTitleHeading(text: string, ownTitle: string | null): string {
  const { state } = EditorState.create({
    doc: text,
    extensions: [propertiesField, titleDisplay],
  }).update({ effects: setOwnTitle.of(ownTitle) })
  const display = titleDisplayOf(state)
  if (display.kind === 'field' || display.line.from === display.line.to) return text
  const rest = state.sliceDoc(display.line.from)
  return heading.test(rest) ? text : `${state.sliceDoc(0, display.line.from)}# ${rest}`
}
