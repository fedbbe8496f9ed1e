import { tagsOf } from '../../../../src-shared/markdown/tags.ts'
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { outsideCode } from '../text/rewriting.ts'

const closedTag = /(?<=^|\s)#([^\s#](?:[^#\n]{0,98}[^\s#])?)#(?=$|[\s.,;:!?)])/gm
const color = /(?<=^|\s)#(?=[a-f]*\d)(?:[0-9a-f]{3}|[0-9a-f]{6}|[0-9a-f]{8})(?![\p{L}\p{N}_/-])/gimu
const underlined = /(?<![\p{L}\p{N}~\\/])~([^\s~](?:[^~\n]{0,500}[^\s~])?)~(?![\p{L}\p{N}~])/gu
const highlighted = /(?<![\p{L}\p{N}:])::([^\s:](?:[^\n]{0,500}?[^\s:])?)::(?![\p{L}\p{N}:])/gu

/** Converts Bear's dialect, and returns the tags in the text. `paths`: of the notes, by title. */
export function fromBear(
  written: string,
  paths: ReadonlyMap<string, string>,
): { readonly text: string; readonly tags: readonly string[] } {
  const tags: string[] = []
  const text = outsideCode(written, (part) =>
    part
      .replace(closedTag, (_, name: string) => {
        tags.push(name)
        // A tag in the text ends at a space, so the first word would become a second tag.
        return /\s/.test(name) ? `\\#${name}#` : `#${name}`
      })
      .replace(color, '\\$&')
      .replace(underlined, '<u>$1</u>')
      .replace(highlighted, '==$1==')
      .replace(
        /\[\[([^[\]|\n]{1,500})(\|[^[\]\n]{0,500})?\]\]/g,
        (_, target: string, label = '') => `[[${wikiTarget(target, paths)}${label}]]`,
      ),
  )
  return { text, tags: [...tags, ...tagsOf(text).map(({ name }) => name)] }
}

/** `Note/Heading` means `Note#Heading`, unless a note has the whole as its title. */
function wikiTarget(written: string, paths: ReadonlyMap<string, string>): string {
  const plain = (part: string) => part.replace(/\\([/#])/g, '$1')
  const slash = paths.has(plain(written)) ? -1 : written.search(/(?<!\\)\//)
  const title = plain(slash < 0 ? written : written.slice(0, slash))
  const path = paths.get(title)
  return (
    (path === undefined ? title : stemOf(path)) +
    (slash < 0 ? '' : `#${plain(written.slice(slash + 1))}`)
  )
}
