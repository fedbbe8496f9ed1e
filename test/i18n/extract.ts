/** Finds every text that the source passes to the catalog. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseSync } from 'vite'

export const root = resolve(import.meta.dirname, '../..')

export interface SourceText {
  /** The English text, with its context if it has one, or the code of a message. */
  readonly key: string
  readonly english: string
  readonly files: string[]
}

const importsCatalog = /(?:translate|message)\.ts'|rich-text\.tsx'/

export function extractTexts(): { texts: SourceText[]; problems: string[] } {
  const texts = new Map<string, SourceText>()
  const problems: string[] = []
  for (const file of sourceFiles()) {
    const source = readFileSync(join(root, file), 'utf8')
    if (!importsCatalog.test(source)) continue
    const { program } = parseSync(file, source)
    const functions = importedFunctions(program)
    for (const call of callsIn(program)) {
      const name = functions.get(call.callee.name)
      if (name === undefined) continue
      const [first, second] = call.arguments.map(literalOf)
      const english = name === 'tIn' || name === 'message' ? second : first
      if (first === undefined || english === undefined) {
        // `t(row.label)` reads a table whose texts are marked with `msg`.
        const isLookup = name === 't' && !isComposed(call.arguments[0])
        if (!isLookup)
          problems.push(`${file}: not a literal: ${source.slice(call.start, call.end)}`)
        continue
      }
      const key = name === 'tIn' ? `${first}|${english}` : first
      const text = texts.get(key) ?? { key, english, files: [] }
      if (text.english !== english) problems.push(`${file}: the code ${key} has two texts`)
      if (!text.files.includes(file)) text.files.push(file)
      texts.set(key, text)
    }
  }
  return { texts: [...texts.values()], problems }
}

function sourceFiles(): string[] {
  return ['src-renderer', 'src-shared', 'src-main']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
        .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
        .sort(),
    )
    .filter(
      (file) => /\.tsx?$/.test(file) && !/^src-shared\/i18n\/(?!fields\.ts)|rich-text/.test(file),
    )
}

/** Local name to exported name. */
function importedFunctions(program) {
  const specifiers = program.body
    .filter((node) => node.type === 'ImportDeclaration' && importsCatalog.test(node.source.raw))
    .flatMap((node) => node.specifiers)
    .filter(({ imported }) => ['t', 'tIn', 'msg', 'message', 'richText'].includes(imported?.name))
  return new Map(specifiers.map(({ local, imported }) => [local.name, imported.name]))
}

function* callsIn(node) {
  if (node.type === 'CallExpression') yield node
  for (const child of Object.values(node)) {
    if (typeof child === 'object' && child !== null) yield* callsIn(child)
  }
}

function literalOf(node) {
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value
  const isPlainTemplate = node.type === 'TemplateLiteral' && node.expressions.length === 0
  return isPlainTemplate ? node.quasis[0].value.cooked : undefined
}

function isComposed(node) {
  if (['TemplateLiteral', 'BinaryExpression', 'Literal'].includes(node.type)) return true
  return node.type === 'ConditionalExpression' && [node.consequent, node.alternate].some(isComposed)
}
