/** Splits a `tasks` fence into instructions: without comments, with continued lines joined and placeholders filled in. */
import { message } from '../../../../src-shared/i18n/message.ts'
import { Fault, overLimit, type Source, shorten } from '../../../../src-shared/views/faults.ts'
import { expressionLengthMax } from '../../../../src-shared/views/limits.ts'
import { textOf } from '../text.ts'
import { entryOf, isList, type VaultFile } from '../values.ts'
import { pathParts } from './path-parts.ts'

/** A filter on a text: the field, the verb, and what is wanted. */
export const textLine =
  /^(\S+) (includes?|do(?:es)? not include|regex matches|regex does not match) (.+)$/i

export const patternLiteral = /^\/(.+)\/([gimsu]*)$/

export function notUnderstood(text: string): Fault {
  const params = { text: shorten(text) }
  return new Fault(
    'written',
    message('view.tasks-line', 'Quire doesn’t understand “{text}” in a tasks query.', params),
  )
}

/** Those of the note's properties come first, and have the fence's start as their place. */
export function linesOf(query: string, self: VaultFile | null): readonly Source[] {
  const defaults = splitLines(defaultsOf(self)).map((line) => ({ ...line, offset: 0 }))
  return [...defaults, ...splitLines(query)]
}

function splitLines(query: string): Source[] {
  const lines: Source[] = []
  for (const { 0: written, index } of query.matchAll(/\S(?:\\\\|\\(?:\r\n?|\n)|[^\r\n])*/g)) {
    const parts = written.split(/\\(?:\r\n?|\n)/).map((part) => part.trim())
    const text = parts.join(' ').replace(/\\$/, '')
    if (!text.startsWith('#')) lines.push({ text, offset: index, isVerbatim: false })
  }
  return lines
}

/** The plug-in adds the properties that start with `TQ_` to each query of their note. */
function defaultsOf(self: VaultFile | null): string {
  const lines = Array.from(self?.properties.entries ?? [], ([key, value]) => {
    if (value === null) return ''
    if (key === 'TQ_extra_instructions')
      return isList(value) ? value.map(textOf).join('\n') : textOf(value)
    if (key === 'TQ_short_mode') return value ? 'short mode' : 'full mode'
    if (key === 'TQ_explain') return value ? 'explain' : ''
    const [, part] = /^TQ_show_(\w+)$/.exec(key) ?? []
    return part === undefined ? '' : `${value ? 'show' : 'hide'} ${part.replaceAll('_', ' ')}`
  })
  return lines.join('\n')
}

/** A line may give none, and a property in it several. */
export function instructionsIn(line: string, self: VaultFile | null): readonly string[] {
  let length = 0
  const countTowardLimit = (text: string): string => {
    length += text.length
    if (length > expressionLengthMax) throw overLimit('expressionLengthMax', expressionLengthMax)
    return text
  }
  const filled = countTowardLimit(line).replace(
    /\{\{!.*?\}\}|\{\{([^{}]*)\}\}|<%.*?%>/g,
    (whole, name?: string) => {
      if (whole.startsWith('{{!')) return ''
      const value = self && name ? placeholder(name.trim(), self) : null
      if (value === null) throw notUnderstood(whole)
      return countTowardLimit(value)
    },
  )
  return filled
    .split('\n')
    .map((each) => each.trim())
    .filter((each) => each !== '' && !each.startsWith('#'))
}

function placeholder(name: string, self: VaultFile): string | null {
  const [, part, isBare] =
    /^query\.file\.(path|folder|root|filename)(WithoutExtension)?$/.exec(name) ?? []
  if (part !== undefined)
    return pathParts[part as keyof typeof pathParts](
      isBare ? self.path.replace(/\.\w+$/, '') : self.path,
    )
  const [, key] = /^query\.file\.property\(['"]([^'"]+)['"]\)$/.exec(name) ?? []
  const value = key === undefined ? null : (entryOf(self.properties, key) ?? null)
  return value === null || isList(value) ? null : textOf(value)
}
