/** Tells icons from pictures, so that dark mode can show them without the light backing that pictures get. */

import { iconSizeMax } from '../../../src-shared/markdown/picture-size.ts'

/** Average brightness, of 255, up to which a drawing would be lost on a dark page. */
export const inkBrightnessMax = 96
const sampleSize = 24

export function isIconSize(width: number, height: number): boolean {
  return width > 0 && width <= iconSizeMax && height <= iconSizeMax
}

/** Whether RGBA pixels are a dark drawing on a transparent background. */
export function isDarkInk(pixels: ArrayLike<number>): boolean {
  let cover = 0
  let light = 0
  for (let at = 0; at < pixels.length; at += 4) {
    const alpha = (pixels[at + 3] ?? 0) / 255
    cover += alpha
    light += alpha * Math.max(pixels[at] ?? 0, pixels[at + 1] ?? 0, pixels[at + 2] ?? 0)
  }
  const isTransparent = cover < (0.9 * pixels.length) / 4
  return cover > 0 && isTransparent && light <= cover * inkBrightnessMax
}

/** Sets `data-icon` of a loaded picture: `ink`, `color`, or none. */
export function markIcon(picture: HTMLImageElement): void {
  const width = Number(picture.getAttribute('width'))
  delete picture.dataset.icon
  if (!isIconSize(width, (width * picture.naturalHeight) / picture.naturalWidth)) return
  const context = new OffscreenCanvas(sampleSize, sampleSize).getContext('2d')
  if (context === null) return
  try {
    context.drawImage(picture, 0, 0, sampleSize, sampleSize)
    const { data } = context.getImageData(0, 0, sampleSize, sampleSize)
    picture.dataset.icon = isDarkInk(data) ? 'ink' : 'color'
  } catch {
    // The browser keeps the pixels of some pictures to itself. They keep their backing.
  }
}
