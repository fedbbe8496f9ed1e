/** An SVG also holds hidden layers, text beside its page and whatever other shapes cover. Only its pixels are sure to have been seen. */
import { dataUrlOf } from '../../../src-shared/basics/data-address.ts'
import { load, type PictureFile, redrawn, vectorScale } from './picture-files.ts'

/** Of the longer side, in pixels, since a note may show a small picture enlarged. */
const drawnSideMin = 1_024
/** In pixels, for a picture that takes the width of the text. */
const fillingWidth = 2_048

/** An SVG that holds nothing but a PNG of this one. A bare PNG would be shown at the size of its pixels. Rejects if it cannot be drawn. */
export async function onlyPixels(file: PictureFile): Promise<PictureFile> {
  const { naturalWidth: width, naturalHeight: height } = await load(file)
  const source = new TextDecoder().decode(file.bytes).replace(/<!--.*?-->/gs, '')
  const root = /<svg\s[^>]*>/.exec(source)?.[0] ?? ''
  const hasSize = /\s(?:width|height)\s*=\s*["'][\d.]+[a-z]*["']/.test(root)
  const isFilling = !hasSize && /\sviewBox\s*=/.test(root)
  // With neither a size nor a view box, a larger picture would show more instead of the same.
  let scale = 1
  if (hasSize) scale = Math.max(vectorScale, drawnSideMin / Math.max(width, height))
  if (isFilling) scale = fillingWidth / width
  const size = { width: width * scale, height: height * scale }
  const pixels = dataUrlOf(await redrawn(file, { type: 'image/png', size }))
  const sides = `width="${width}" height="${height}"`
  const image = `<image ${sides} preserveAspectRatio="none" href="${pixels}"/>`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${isFilling ? '' : sides} viewBox="0 0 ${width} ${height}">${image}</svg>`
  return { bytes: new TextEncoder().encode(svg), type: file.type }
}
