/** A web picture is fetched only when the user asks, because the request tells the site who reads the note and when. */

import { type EditorView, WidgetType } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FoundLink } from '../../markdown/file-links.ts'
import { element, enterOnClick } from '../preview/widgets.ts'
import type { FilesView } from './file-store.ts'
import { button, card } from './file-widget.ts'
import { limitHeight } from './picture-sizes.ts'

export interface WebPicturePorts {
  readonly store: Pick<FilesView, 'webUrl' | 'requested'>
  saveFromWeb(address: string): void
}

export function isOnWeb(link: string): boolean {
  return /^https?:\/\//i.test(link) && URL.canParse(link)
}

export class WebPictureWidget extends WidgetType {
  readonly #found: FoundLink
  readonly #ports: WebPicturePorts

  constructor(found: FoundLink, ports: WebPicturePorts) {
    super()
    this.#found = found
    this.#ports = ports
  }

  override eq(other: WebPictureWidget): boolean {
    const [mine, theirs] = [this.#found, other.#found]
    return mine.link === theirs.link && mine.alt === theirs.alt && mine.width === theirs.width
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = element('span', 'web-frame')
    enterOnClick(view, box, () => 2)
    if (this.#ports.store.requested.has(this.#found.link)) this.#show(box, view)
    else this.#offer(box, view, t('Loading this image connects to {host}.', { host: this.#host }))
    return box
  }

  get #host(): string {
    return new URL(this.#found.link).host
  }

  #offer(box: HTMLElement, view: EditorView, label: string): void {
    const { link, alt } = this.#found
    const offer = card(alt === '' ? t('Web image') : alt, label)
    offer.append(
      button(t('Show image'), () => {
        this.#ports.store.requested.add(link)
        this.#show(box, view)
      }),
      button(t('Save a copy'), () => this.#ports.saveFromWeb(link)),
    )
    box.replaceChildren(offer)
  }

  #show(box: HTMLElement, view: EditorView): void {
    const { link, alt, width } = this.#found
    const picture = element('img', 'web-picture')
    void this.#ports.store.webUrl(link).then((url) => picture.setAttribute('src', url))
    picture.alt = alt === '' ? t('Image from {host}', { host: this.#host }) : alt
    if (width !== null) picture.width = width
    picture.addEventListener('load', () => {
      limitHeight(box, { width: picture.naturalWidth, height: picture.naturalHeight })
      view.requestMeasure()
    })
    picture.addEventListener('error', () => {
      this.#ports.store.requested.delete(link)
      this.#offer(box, view, t('Couldn’t load the image from {host}.', { host: this.#host }))
    })
    box.replaceChildren(
      picture,
      button(t('Save a copy'), () => this.#ports.saveFromWeb(link)),
    )
  }
}
