/**
 * A dark drawing is the light one, inverted by the style sheet. Excalidraw inverts photos beforehand, so that they keep their colors,
 * with `invert(100%) hue-rotate(180deg) saturate(1.25)`. Safari applies that neither on a canvas nor inside an SVG.
 */

const saturation = 1.25

/** With the weights of `hue-rotate` and `saturate`. */
function luminanceAt(pixels: Uint8ClampedArray, at: number): number {
  return 0.213 * (pixels[at] ?? 0) + 0.715 * (pixels[at + 1] ?? 0) + 0.072 * (pixels[at + 2] ?? 0)
}

/** Excalidraw calls it when it has drawn a photo on a canvas of its own; see `drawing-assets.config.ts`. */
export function invertUnfilteredPhoto(context: CanvasRenderingContext2D): void {
  if (Object.hasOwn(CanvasRenderingContext2D.prototype, 'filter')) return
  const photo = context.getImageData(0, 0, context.canvas.width, context.canvas.height)
  const pixels = photo.data
  for (let at = 0; at < pixels.length; at += 4) {
    // Inverting and then turning the hue by half moves all three channels by the same amount.
    const shift = 255 - 2 * luminanceAt(pixels, at)
    for (let channel = at; channel < at + 3; channel += 1)
      pixels[channel] = (pixels[channel] ?? 0) + shift
    const gray = luminanceAt(pixels, at)
    for (let channel = at; channel < at + 3; channel += 1)
      pixels[channel] = gray + saturation * ((pixels[channel] ?? 0) - gray)
  }
  context.putImageData(photo, 0, 0)
}

const svgFilter = `<filter xmlns="http://www.w3.org/2000/svg" id="dark-photo" color-interpolation-filters="sRGB">
  <feColorMatrix values="-1 0 0 0 1  0 -1 0 0 1  0 0 -1 0 1  0 0 0 1 0"/>
  <feColorMatrix type="hueRotate" values="180"/>
  <feColorMatrix type="saturate" values="${saturation}"/>
</filter>`

/** Gives the photos the same filter in SVG's own terms, which every browser reads. */
export function invertSvgPhotos(svg: SVGSVGElement, photos: Iterable<Element>): void {
  svg.append(new DOMParser().parseFromString(svgFilter, 'image/svg+xml').documentElement)
  for (const photo of photos) photo.setAttribute('filter', 'url(#dark-photo)')
}
