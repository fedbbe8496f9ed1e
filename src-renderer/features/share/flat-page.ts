/** Changes a copy of a page for the formats that have only text, tables and pictures: Word and Markdown. */
import { dataUrlOf } from '../../../src-shared/basics/data-address.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { element } from '../../markdown/element.ts'
import { flattenFootnotes } from './flat-footnotes.ts'
import { pageStyles } from './html-file.ts'
import { rasterPicture } from './picture-files.ts'
import { inlinePictures, leaveOut, type PictureReader } from './pictures.ts'
import type { AddRemark } from './remarks.ts'
import { xmlText } from './xml-text.ts'

export async function flattenPage(
  page: HTMLElement,
  pictures: PictureReader,
  remark: AddRemark,
  signal: AbortSignal,
): Promise<void> {
  const all = (selector: string) => page.querySelectorAll<HTMLElement>(selector)
  for (const drawn of all('.katex-html')) drawn.remove()
  for (const sheet of all('.canvas-sheet')) {
    for (const image of await inlinePictures(sheet, pictures, signal))
      leaveOut(image, pictures, remark)
    const image = await pictureOfSheet(sheet)
    remark('canvas', image.alt)
    sheet.replaceWith(image)
  }
  for (const chip of all('.task-chip')) chip.replaceWith(`(${chip.ariaLabel})`)
  for (const icon of all('svg')) icon.remove()
  for (const source of all(':is(.rendered-diagram, .rendered-formula) > .md-error-source'))
    source.replaceWith(element('pre', '', source.textContent ?? ''))
  for (const list of all('.page-properties')) list.replaceWith(...propertyLines(list))
  for (const list of all('ol:not(.rendered-footnotes)')) splitAtJumps(list)
  flattenFootnotes(page)
}

/** Its description has all the words of the cards. */
async function pictureOfSheet(sheet: HTMLElement): Promise<HTMLImageElement> {
  for (const tex of sheet.querySelectorAll('annotation')) tex.remove()
  const width = Math.ceil(Number.parseFloat(sheet.style.width))
  const height = Math.ceil(Number.parseFloat(sheet.style.height))
  const serializer = new XMLSerializer()
  const styles = serializer.serializeToString(element('style', '', pageStyles))
  const content = `<foreignObject width="100%" height="100%">${styles}${serializer.serializeToString(sheet)}</foreignObject>`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">${content}</svg>`
  const drawn = { bytes: new TextEncoder().encode(xmlText(svg)), type: 'image/svg+xml' }
  const src = dataUrlOf(await rasterPicture(drawn, { width, height }))
  for (const block of sheet.querySelectorAll('div, p, li, td, th, br, h1, h2, h3, h4, h5, h6'))
    block.after(' ')
  const words = (sheet.textContent ?? '').replace(/\s+/g, ' ').trim()
  return Object.assign(new Image(width, height), { src, alt: `${t('Canvas')}: ${words}` })
}

function propertyLines(list: Element): readonly HTMLElement[] {
  return Array.from(list.querySelectorAll('dt'), (name) => {
    const label = element('strong', '', `${name.textContent}:`)
    return element('p', '', label, ` ${name.nextElementSibling?.textContent}`)
  })
}

/** Their lists count up by one, so an item with another number begins a new list. */
function splitAtJumps(list: HTMLElement): void {
  const items = Array.from(list.querySelectorAll(':scope > li'))
  const step = list.hasAttribute('reversed') ? -1 : 1
  let counted = Number(list.getAttribute('start') ?? (step < 0 ? items.length : 1))
  list.removeAttribute('reversed')
  let last = list
  for (const item of items) {
    const number = Number(item.getAttribute('value') ?? counted)
    const isJump = number !== counted || step < 0
    counted = number + step
    item.removeAttribute('value')
    if (isJump && item !== items[0]) {
      const next = element('ol')
      last.after(next)
      last = next
    }
    if (isJump) last.setAttribute('start', String(number))
    if (last !== list) last.append(item)
  }
}
