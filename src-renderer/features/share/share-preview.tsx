/** Shows the pages that will be written. Its links lead where the reader's will, except that none leaves the preview. */
import { type MouseEvent, useLayoutEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { element } from '../../markdown/element.ts'
import { makeAccessible } from './accessible-page.ts'
import type { SitePage } from './website.ts'

/** The ids themselves are for the print sheet. */
const idPrefix = 'preview-'

/** `pages` is null while they are made. The last ones then stay, dimmed. */
export function Preview({ pages }: { readonly pages: readonly SitePage[] | null }) {
  const box = useRef<HTMLElement>(null)
  const [place, setPlace] = useState({ address: '', id: '' })
  const page = pages?.find(({ address }) => address === place.address) ?? pages?.[0]
  useLayoutEffect(() => {
    if (page !== undefined) box.current?.replaceChildren(...page.body().map(forPreview))
  }, [page])
  useLayoutEffect(() => {
    const target = box.current?.querySelector(`#${CSS.escape(idPrefix + place.id)}`)
    if (target) target.scrollIntoView()
    else box.current?.scrollTo(0, 0)
  }, [place])
  const follow = (event: MouseEvent): void => {
    const href = (event.target as Element).closest('a')?.getAttribute('href')
    if (!href) return
    event.preventDefault()
    const [file = '', id = ''] = href.split('#')
    const address = file || (page?.address ?? '')
    if (pages?.some((each) => each.address === address))
      setPlace({ address, id: id.replace(idPrefix, '') })
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Enter on a link is a click
    <section
      ref={box}
      className="share-preview"
      aria-label={t('Preview')}
      aria-busy={pages === null}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
      tabIndex={0}
      onClick={follow}
      onAuxClick={follow}
    />
  )
}

/** The window has its own landmarks. What the reader gets unseen is shown as a tooltip. */
function forPreview(part: HTMLElement): HTMLElement {
  const shown = element('div', part.className, [...part.childNodes])
  if (part.id !== '') shown.id = idPrefix + part.id
  for (const place of shown.querySelectorAll('[id]')) place.id = idPrefix + place.id
  for (const link of shown.querySelectorAll('a[href^="#"]'))
    link.setAttribute('href', `#${idPrefix}${link.getAttribute('href')?.slice(1)}`)
  makeAccessible(shown)
  for (const link of shown.querySelectorAll<HTMLAnchorElement>('a.is-external'))
    link.title = link.href
  for (const image of shown.querySelectorAll('img')) image.title = image.alt
  return shown
}
