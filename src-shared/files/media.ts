/**
 * Detects a file's type from its first bytes. The name is not trusted: an HTML page named like a picture could otherwise be
 * loaded into a window. Types not listed here are stored and can be saved, but are never displayed.
 */

/** How many leading bytes `typeOf` needs. */
export const kindBytes = 1024

export const unknownType = 'application/octet-stream'
export const heicType = 'image/heic'

type MediaKind = 'picture' | 'sound' | 'film'

const mediaKinds: Readonly<Record<string, MediaKind>> = {
  'image/png': 'picture',
  'image/jpeg': 'picture',
  'image/gif': 'picture',
  'image/webp': 'picture',
  'image/avif': 'picture',
  'image/bmp': 'picture',
  'image/svg+xml': 'picture',
  'audio/mpeg': 'sound',
  'audio/ogg': 'sound',
  'audio/wav': 'sound',
  'audio/flac': 'sound',
  'audio/mp4': 'sound',
  'video/mp4': 'film',
  'video/webm': 'film',
}

/** Null: the window shows only a card with the file's name. */
export function mediaKindOf(type: string): MediaKind | null {
  return mediaKinds[type] ?? null
}

/** The name counts too: the header may come late, and otherwise the user should learn that the file is damaged. */
export function isPdf({ type, path }: { readonly type: string; readonly path: string }): boolean {
  return type === 'application/pdf' || /\.pdf$/i.test(path)
}

/** Whether the file holds the YAML of views. */
export function isViewSpec({ path }: { readonly path: string }): boolean {
  return /\.base$/i.test(path)
}

export function isCanvas({ path }: { readonly path: string }): boolean {
  return /\.canvas$/i.test(path)
}

/** A view spec or a canvas: the user writes it in Quire, and opens it without a note. */
export function isEditedInQuire(file: { readonly path: string }): boolean {
  return isViewSpec(file) || isCanvas(file)
}

/** Extensions of documents and media. No executables and no web pages. */
const documents =
  /\.(?:pdf|txt|md|csv|tsv|rtf|docx?|xlsx?|pptx?|od[tspg]|pages|numbers|key|epub|png|jpe?g|gif|webp|avif|bmp|heic|tiff?|mp3|m4a|ogg|wav|flac|mp4|m4v|mov|webm|mkv)$/i

/** Whether a click may open the file in the system's default program. */
export function mayBeOpened(name: string): boolean {
  return documents.test(name)
}

/** Magic numbers: offsets and bytes, as Latin-1. The first match wins. */
const marks: readonly (readonly [type: string, ...places: (readonly [number, string])[]])[] = [
  ['image/png', [0, '\x89PNG\r\n\x1a\n']],
  ['image/jpeg', [0, '\xff\xd8\xff']],
  ['image/gif', [0, 'GIF87a']],
  ['image/gif', [0, 'GIF89a']],
  ['image/webp', [0, 'RIFF'], [8, 'WEBP']],
  ['image/avif', [4, 'ftypavif']],
  ['image/bmp', [0, 'BM'], [6, '\0\0\0\0']],
  ['audio/mpeg', [0, 'ID3']],
  ['audio/mpeg', [0, '\xff\xfb']],
  ['audio/mpeg', [0, '\xff\xf3']],
  ['audio/ogg', [0, 'OggS']],
  ['audio/wav', [0, 'RIFF'], [8, 'WAVE']],
  ['audio/flac', [0, 'fLaC']],
  ['audio/mp4', [4, 'ftypM4A']],
  [heicType, [4, 'ftyphei']],
  [heicType, [4, 'ftypmif1']],
  ['video/mp4', [4, 'ftyp']],
  ['video/webm', [0, '\x1aE\xdf\xa3']],
  ['application/pdf', [0, '%PDF-']],
  ['application/zip', [0, 'PK\x03\x04']],
]

export function typeOf(head: Uint8Array): string {
  let text = ''
  for (const byte of head.subarray(0, kindBytes)) text += String.fromCharCode(byte)
  const found = marks.find(([, ...signatures]) =>
    signatures.every(([at, mark]) => text.startsWith(mark, at)),
  )
  if (found !== undefined) return found[0]
  return isSvg(text) ? 'image/svg+xml' : unknownType
}

/** Looks for the root element, after an optional XML prolog. */
function isSvg(text: string): boolean {
  const start = text.replace(/^\xef\xbb\xbf/, '').trimStart()
  return start.startsWith('<svg') || (/^<[?!]/.test(start) && /<svg[\s>]/.test(start))
}
