/** A *data note* is a note whose text is a canvas or a view spec, and no Markdown. */

/** Also the file's extension. */
export type DataKind = 'canvas' | 'base'

/** The note's creation sets this field, and nothing changes it. */
export const dataKindField = 'dataKind'

/** Null: the note's text is Markdown. */
export function dataKindOf(fields: Readonly<Record<string, unknown>> | undefined): DataKind | null {
  const kind = fields?.[dataKindField]
  return kind === 'canvas' || kind === 'base' ? kind : null
}

/** For a note's summary. */
export function dataKindIn(fields: Readonly<Record<string, unknown>>): {
  readonly dataKind?: DataKind
} {
  const dataKind = dataKindOf(fields)
  return dataKind === null ? {} : { dataKind }
}

/** Programs know canvases and view specs as files. Lists, counts and searches have data notes only if the request asks for them. */
export interface DataNotesOption {
  readonly dataNotes?: boolean | null | undefined
}

export function isIncluded(
  kind: DataKind | null | undefined,
  option: DataNotesOption | null | undefined,
): boolean {
  return !kind || option?.dataNotes === true
}

export function dataKindOfPath(path: string): DataKind | null {
  if (/\.canvas$/i.test(path)) return 'canvas'
  return /\.base$/i.test(path) ? 'base' : null
}

/** For a path that has the ending of a canvas or a view spec. Any other is all stem. */
export function splitDataEnding(path: string): { stem: string; ending: string } {
  const at = dataKindOfPath(path) === null ? path.length : path.lastIndexOf('.')
  return { stem: path.slice(0, at), ending: path.slice(at) }
}
