/** Keeps out of a preview what is written for programs: Dataview's fields, lines of tags, and scripts. */

// Fields are looked for in plain text, where code has no marks, so `std::cout` must not count.
const key = String.raw`[\p{L}\p{N}_](?:[\p{L}\p{M}\p{N} _/-]{0,60}[\p{L}\p{M}\p{N}_])?`
const value = String.raw`(?:[^()[\]\r\n]|\([^()\r\n]*\)){0,2000}`
const bracketedField = new RegExp(String.raw`([[(])(${key}):: (${value})[\])]`, 'gu')
const lineField = new RegExp(String.raw`^([ \t]*${key})::(?!\S)`, 'gmu')
const tag = /(?<!\S)#\d*[\p{L}_][\p{L}\p{M}\p{N}_/-]*/gu

/** The plain text from its first line that has more than fields and tags. */
export function withoutLeadingFields(plain: string): string {
  if (!plain.includes('::') && !plain.includes('#')) return plain
  for (const { 0: line, index } of plain.matchAll(/\S[^\r\n]*/g))
    if (!hasOnlyFields(line)) return plain.slice(index)
  return ''
}

function hasOnlyFields(line: string): boolean {
  if (line.search(lineField) === 0) return true
  const rest = line.replace(bracketedField, '').replace(tag, '')
  return rest !== line && /^[\s,;|·]*$/.test(rest)
}

/** `key:: value` and `[key:: value]` as `key: value`, and `(key:: value)` as its value, as in Dataview. */
export function withPlainFields(plain: string): string {
  if (!plain.includes('::')) return plain
  return plain
    .replace(bracketedField, (_, bracket: string, name: string, text: string) =>
      bracket === '[' ? `${name}: ${text}` : text,
    )
    .replace(lineField, '$1:')
}

const templaterLines = /^<%(?:(?!<%|%>)[\s\S])*%>[ \t]*$/gm
const drawnFence = /^```(?:mermaid|dataviewjs)\s(?:(?!```)[\s\S])*^```/gm

/** The source without Templater's commands on lines of their own, diagrams and Dataview's scripts. */
export function withoutScripts(source: string): string {
  return source.replace(templaterLines, '').replace(drawnFence, '')
}
