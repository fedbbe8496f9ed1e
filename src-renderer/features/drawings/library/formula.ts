/** A drawing stores only the source of a formula. Its picture is MathML, which needs no fonts or styles from outside. */
import type { Size } from '../../../editor/media/picture-sizes.ts'
import { renderMath } from '../../../editor/preview/render-math.ts'
import { element } from '../../../markdown/element.ts'

/** An SVG of this size, with the formula fitted into it. Invalid TeX shows its source. */
export async function formulaSvg(latex: string, size: Size): Promise<string> {
  const typeset = element('div')
  await renderMath(typeset, latex, true)
  return fitIntoSvg(typeset.querySelector('math') ?? latex, size)
}

/** Stands for a picture that cannot be shown. */
export function placeholderSvg(name: string, size: Size): string {
  const frame = `<rect width="100%" height="100%" fill="none" stroke="#868e96" stroke-width="2" stroke-dasharray="6 4"/>`
  return fitIntoSvg(`\u2003${name}\u2003`, size, frame)
}

const stretchMax = 1.35
const svgStart = '<svg xmlns="http://www.w3.org/2000/svg"'

/** The content is a picture inside the picture, because the policy reports its styles when Excalidraw parses an SVG. */
function fitIntoSvg(content: Element | string, { width, height }: Size, behind = ''): string {
  const box = element('div', '', content)
  box.style.cssText = 'width: max-content; padding: 1px; color: #1e1e1e; font: 20px serif'
  document.body.append(box)
  const natural = box.getBoundingClientRect()
  box.remove()
  const html = new XMLSerializer().serializeToString(box)
  // The drawing was laid out around another typesetter's formula, so a slightly different shape is stretched to fit.
  const stretch = (width * natural.height) / (height * natural.width)
  const fit = Math.max(stretch, 1 / stretch) <= stretchMax ? 'none' : 'xMidYMid'
  const inner = `${svgStart} preserveAspectRatio="${fit}" viewBox="0 0 ${natural.width} ${natural.height}"><foreignObject width="100%" height="100%" overflow="visible">${html}</foreignObject></svg>`
  return `${svgStart} width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">${behind}<image preserveAspectRatio="${fit}" width="100%" height="100%" href="${svgUrl(inner)}"/></svg>`
}

/** In Base64, which is all that Excalidraw reads. */
export function svgUrl(svg: string): string {
  return `data:image/svg+xml;base64,${new TextEncoder().encode(svg).toBase64()}`
}
