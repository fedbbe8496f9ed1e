/** What Excalidraw gets in place of some of its packages; see `drawing-assets.config.ts`. */
import { deriveId } from '../../../../src-shared/drawings/element.ts'

/** For `nanoid`: a drawing's ids have eight letters and digits. */
export function nanoid(): string {
  return deriveId(crypto.getRandomValues(new Uint32Array(4)).join())
}

/** For `@excalidraw/mermaid-to-excalidraw`: a pasted diagram stays text. */
export function parseMermaidToExcalidraw(): never {
  throw new Error('Mermaid is not part of the drawing editor')
}

/** For `browser-fs-access`: the desktop app grants no access to the file system, but has file inputs. */
export const supported = false

export function fileOpen({ extensions = [] }: { readonly extensions?: string[] }): Promise<File> {
  const input = document.createElement('input')
  input.type = 'file'
  input.accept = extensions.join()
  return new Promise((resolve, reject) => {
    const cancel = (): void => reject(new DOMException('No file was chosen', 'AbortError'))
    input.oncancel = cancel
    input.onchange = () => (input.files?.[0] === undefined ? cancel() : resolve(input.files[0]))
    input.click()
  })
}

export function fileSave(): never {
  throw new DOMException('A drawing is saved as its note', 'AbortError')
}

/** For `pica` and `image-blob-reduce`, which scale pictures with WebAssembly. */
// biome-ignore lint/style/noDefaultExport: Excalidraw imports these two packages that way.
export default function pictureScaler() {
  return { toBlob: scaleDown }
}

export async function scaleDown(picture: Blob, { max }: { readonly max: number }): Promise<Blob> {
  const bitmap = await createImageBitmap(picture)
  const scale = max / Math.max(bitmap.width, bitmap.height)
  if (scale >= 1) return picture
  const canvas = new OffscreenCanvas(
    Math.ceil(bitmap.width * scale),
    Math.ceil(bitmap.height * scale),
  )
  const context = canvas.getContext('2d')
  if (context === null) return picture
  context.imageSmoothingQuality = 'high'
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob({ type: picture.type, quality: 0.9 })
}
