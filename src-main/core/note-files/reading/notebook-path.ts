import { utf8Length, withinBytes } from '../../../../src-shared/basics/utf8.ts'

/** These leave room for a number and an extension within the limits for a name and a path. */
export const stemBytesMax = 200
const folderBytesMax = 760

export function oneLine(text: string): string {
  return text.replace(/[\s\p{Cc}\p{Surrogate}\\]+/gu, ' ').trim()
}

/** A notebook from its levels, outermost first. */
export function notebookPath(names: readonly string[]): string {
  const levels = oneLine(names.map(oneLine).join('/')).split('/')
  const valid = levels
    .filter((name) => name.trim() !== '')
    .map((name) => shorten(name.replace(/^\.+$/, '_'), stemBytesMax))
  return shorten(valid.join('/'), folderBytesMax).replace(/^ +|[ /]+$/g, '')
}

function shorten(name: string, bytesMax: number): string {
  return utf8Length(name) <= bytesMax ? name : `${withinBytes(name, bytesMax - 3)}…`
}

/** Whether `notebookPath` had to shorten this notebook's name. */
export function isShortened(notebook: string): boolean {
  const isCut = (name: string, bytesMax: number) =>
    name.endsWith('…') && utf8Length(name) > bytesMax - 4
  return (
    isCut(notebook, folderBytesMax) || notebook.split('/').some((name) => isCut(name, stemBytesMax))
  )
}
