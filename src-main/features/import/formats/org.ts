import { linkDestination } from '../../../../src-shared/html/escape.ts'
import { outsideCode } from '../text/rewriting.ts'

/** Converts a page in Org mode to the Markdown that Logseq would have written for it. */
export function orgToOutline(org: string): string {
  let indent = ''
  let isCode = false
  const lines = org.split('\n').flatMap((line) => {
    const fence = /^\s*#\+(begin|end)_(?:src|example)\s*(\S*)/i.exec(line)
    if (fence !== null) isCode = fence[1]?.toLowerCase() === 'begin'
    if (fence !== null) return `${indent}\`\`\`${fence[2]}`
    if (isCode) return indent + line
    const [, stars, headline] = /^(\*+)(?: (.*))?$/.exec(line) ?? []
    if (stars !== undefined) {
      indent = `${'\t'.repeat(stars.length - 1)}  `
      return `${indent.slice(0, -2)}- ${headline ?? ''}`
    }
    if (/^\s*:(properties|logbook|end):\s*$/i.test(line)) return []
    return (
      indent +
      line
        .trimStart()
        .replace(/^(?:#\+|:)([\w-]+): */, (_, key: string) => `${key.toLowerCase()}:: `)
    )
  })
  const patternFor = (mark: string) =>
    new RegExp(
      `(?<=^|[\\s(])[${mark}]([^\\s${mark}](?:[^\\n${mark}]{0,300}[^\\s${mark}])?)[${mark}](?=$|[\\s.,;:!?)])`,
      'gm',
    )
  return outsideCode(lines.join('\n'), (part) =>
    part
      .replace(/\[\[(?:file:)?([^\]\n]+)\]\[([^\]\n]+)\]\]/g, (_, target: string, words: string) =>
        /^(\w+:|\.\.\/assets)/.test(target)
          ? `[${words}](${linkDestination(target)})`
          : /\.(org|md)$/.test(target)
            ? `[[${words}]]`
            : `[${words}]([[${target}]])`,
      )
      .replace(/\[\[(?:file:)?((?:https?:|\.\.\/assets\/)[^\]\n]+)\]\]/g, (_, target: string) =>
        target.startsWith('.') ? `![](${linkDestination(target)})` : target,
      )
      .replace(patternFor('*'), '**$1**')
      .replace(patternFor('/'), '*$1*')
      .replace(patternFor('+'), '~~$1~~')
      .replace(patternFor('~='), '`$1`'),
  )
}
