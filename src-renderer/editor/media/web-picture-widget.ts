/** A web picture is fetched only when the user asks, because the request tells the site who reads the note and when. */

import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FoundLink } from '../../markdown/file-links.ts'
import { standInText } from '../../markdown/link-label.ts'
import { element, enterOnClick, PropsWidget } from '../preview/widgets.ts'
import type { FilesView } from './file-store.ts'
import { button, card } from './file-widget.ts'
import { limitHeight } from './picture-sizes.ts'

interface WebPicturePorts {
  readonly store: Pick<FilesView, 'reachesWeb' | 'webUrl' | 'requested'>
  saveFromWeb(address: string): void
}

export function isOnWeb(link: string): boolean {
  return /^https?:\/\//i.test(link) && URL.canParse(link)
}

type Props = Pick<FoundLink, 'link' | 'alt' | 'width'> & { readonly ports: WebPicturePorts }

export class WebPictureWidget extends PropsWidget<Props> {
  override toDOM(view: EditorView): HTMLElement {
    const box = element('span', 'web-frame')
    enterOnClick(view, box, () => 2)
    const { link, alt, ports } = this.props
    if (!ports.store.reachesWeb) box.append(card(standInText(alt) || t('Web image'), this.#host))
    else if (ports.store.requested.has(link)) this.#show(box, view)
    else this.#offer(box, view, t('Loading this image connects to {host}.', { host: this.#host }))
    return box
  }

  get #host(): string {
    return new URL(this.props.link).host
  }

  #offer(box: HTMLElement, view: EditorView, label: string): void {
    const { link, alt, ports } = this.props
    const offer = card(standInText(alt) || t('Web image'), label)
    offer.append(
      button(t('Show image'), () => {
        ports.store.requested.add(link)
        this.#show(box, view)
      }),
      button(t('Save a copy'), () => ports.saveFromWeb(link)),
    )
    box.replaceChildren(offer)
  }

  #show(box: HTMLElement, view: EditorView): void {
    const { link, alt, width, ports } = this.props
    const picture = element('img', 'web-picture')
    void ports.store.webUrl(link).then((url) => picture.setAttribute('src', url))
    picture.alt = alt === '' ? t('Image from {host}', { host: this.#host }) : alt
    if (width !== null) picture.width = width
    picture.addEventListener('load', () => {
      limitHeight(box, { width: picture.naturalWidth, height: picture.naturalHeight })
      view.requestMeasure()
    })
    picture.addEventListener('error', () => {
      ports.store.requested.delete(link)
      this.#offer(box, view, t('Couldn’t load the image from {host}.', { host: this.#host }))
    })
    box.replaceChildren(
      picture,
      button(t('Save a copy'), () => ports.saveFromWeb(link)),
    )
  }
}
