/** Natural sizes of pictures. Space is reserved for a picture of known size before it loads, so the text does not jump. */

export interface Size {
  readonly width: number
  readonly height: number
}

/** By address. Null while the picture loads. */
const sizes = new Map<string, Size | null>()
const sizesMax = 5_000

export function sizeOf(url: string | null): Size | null {
  return sizes.get(url ?? '') ?? null
}

export function rememberSize(url: string, picture: HTMLImageElement): void {
  if (sizes.size >= sizesMax) sizes.clear()
  const { naturalWidth: width, naturalHeight: height } = picture
  if (width > 0) sizes.set(url, { width, height })
}

export function preloadSize(url: string): void {
  if (sizes.has(url)) return
  sizes.set(url, null)
  const picture = new Image()
  picture.addEventListener('load', () => rememberSize(url, picture))
  picture.src = url
}

/** Gives files.css the proportions with which it turns the height limit into a width, so that the frame fits a tall image. */
export function limitHeight(frame: HTMLElement, size: Size | null): void {
  if (size?.height) frame.style.setProperty('--ratio', String(size.width / size.height))
}
