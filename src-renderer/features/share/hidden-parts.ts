/** Removes what a page holds but does not show, and lists what it shows in place of something else. */
import { dataIn, dataUrlOf } from '../../../src-shared/basics/data-address.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'
import { decodeEntities } from '../../../src-shared/markdown/entities.ts'
import { rasterPicture } from './picture-files.ts'
import type { AddRemark } from './remarks.ts'
import { trimCards } from './trim-cards.ts'

/** Tooltips, and what the sanitizer has left of addresses that were not used. */
const hiddenAttributes = ['title', 'data-src', 'data-href']
/** Of the words that describe a diagram, in UTF-16 units. */
const altLengthMax = 300

export async function removeHiddenParts(page: HTMLElement, remark: AddRemark): Promise<void> {
  const all = <Found extends Element = HTMLElement>(selector: string): readonly Found[] =>
    Array.from(page.querySelectorAll<Found>(selector))
  for (const notice of all('.md-script-notice'))
    remark('source', notice.previousElementSibling?.textContent ?? '')
  for (const source of all('.md-error-source')) remark('source', source.textContent ?? '')
  for (const view of all('.page-view.is-failure')) remark('view', view.textContent ?? '')
  for (const note of all('.drawing-remark')) remark('picture', note.textContent ?? '')
  for (const image of all<HTMLImageElement>('.drawing.is-partial > img'))
    remark('picture', t('An image in “{name}”', { name: image.alt }))
  for (const message of all('.md-error')) message.remove()

  for (const name of hiddenAttributes)
    for (const each of all(`[${name}]`)) each.removeAttribute(name)
  // Such as one that was only a comment.
  for (const heading of all('h1, h2, h3, h4, h5, h6'))
    if (heading.textContent?.trim() === '' && !heading.querySelector('img')) heading.remove()
  for (const details of all('details')) details.setAttribute('open', '')
  for (const tex of all('annotation')) tex.textContent = seenTex(tex.textContent ?? '')
  for (const part of all(
    'mphantom *, .katex-html [style*="transparent"] *, .katex-html [style*="transparent"]',
  ))
    if (part.childElementCount === 0) part.textContent = blanked(part.textContent ?? '')
  for (const image of all<HTMLImageElement>('.rendered-diagram > img'))
    image.alt = t('Diagram: {source}', { source: drawnWords(image.src) })
  // An SVG also has the targets of links, what other shapes cover, and the whole of a cropped picture.
  for (const image of all<HTMLImageElement>('.drawing > img')) {
    image.src = dataUrlOf(await rasterPicture(dataIn(image.src), image))
    await image.decode()
  }
  // A label is plain text, so its comments have not gone with those of the cards.
  for (const label of all('.canvas-edge-label, .canvas-group-label')) {
    const { text, omitted } = withoutComments(label.textContent ?? '')
    for (const each of omitted) if (each.isLong) remark('comment', each.text)
    label.textContent = text.trim()
    if (label.textContent === '') label.remove()
  }
  for (const sheet of all('.canvas-sheet')) await trimCards(sheet, remark)
}

/** A diagram's source also has comments, and the names by which it knows its boxes. */
function drawnWords(address: string): string {
  const svg = new TextDecoder().decode(dataIn(address).bytes)
  const words = svg.replace(/<(style|title|desc)\b.*?<\/\1>/gs, '').replace(/<[^<>]*>/g, ' ')
  return decodeEntities(words).replace(/\s+/g, ' ').trim().slice(0, altLengthMax).toWellFormed()
}

/** A phantom keeps room for what is not drawn, such as the answer to an exercise. Its braces may be three deep. */
const phantom = /(?<=\\[hv]?phantom\s*)\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}/g

function seenTex(tex: string): string {
  return tex.replace(/(\\.)|%.*/g, '$1').replace(phantom, blanked)
}

/** Other letters and digits of about the same width. Commands stay. */
function blanked(text: string): string {
  return text.replace(/(\\[a-z]+)|\p{L}/giu, (_, command) => command ?? 'x').replace(/\d/g, '0')
}
