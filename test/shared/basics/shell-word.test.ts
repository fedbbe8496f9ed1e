/** A program gets each quoted word as one argument, unchanged. */
import { execFileSync } from 'node:child_process'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { quoteForShell, quoteProgram } from '../../../src-shared/basics/shell-word.ts'
import { isInstalled, testIf } from '../../support/skipping.ts'

const quote = (text: string): string => quoteForShell(text, 'win32')
const unit = fc.constantFrom(...' \\"\'‘’‚‛“”„$`@,;#&|(){}-–.:=a1é日')
const examples = [
  'Costs $2027 "Q1"',
  'C:\\My notes\\',
  'D:\\',
  '"a b"',
  '5" disk',
  '-a.b',
  '1kb',
  '',
]

test.for([
  ['--notebook=Work/Plans', '--notebook=Work/Plans'],
  ['D:\\', '"D:\\"'],
  ['@home', '"@home"'],
  ['a,b', '"a,b"'],
  ['-a.b', '"-a.b"'],
  ['Ann’s $5', "'Ann’’s $5'"],
  ['„Faust“', "'„Faust“'"],
])('PowerShell gets %s as %s', ([text, word]) => {
  expect(quote(text)).toBe(word)
})

test('only a quoted program is called with &, and only in PowerShell', () => {
  expect(quoteProgram('quire', 'win32')).toBe('quire')
  expect(quoteProgram('C:\\My Apps\\node.exe', 'win32')).toBe('& "C:\\My Apps\\node.exe"')
  expect(quoteProgram('/My Apps/node', 'linux')).toBe('"/My Apps/node"')
})

/** The arguments in a command line, by Microsoft's "Parsing C command-line arguments". */
function argumentsOf(line: string): string[] {
  const words = ['']
  let isQuoted = false
  for (let at = 0; at < line.length;) {
    const [found, slashes] = /^(\\*)"|^./s.exec(line.slice(at))
    at += found.length
    if (slashes === undefined && found === ' ' && !isQuoted) words.push('')
    else if (slashes === undefined) words[words.length - 1] += found
    else {
      const isDoubled = slashes.length % 2 === 0 && isQuoted && line[at] === '"'
      const isLiteral = slashes.length % 2 === 1 || isDoubled
      words[words.length - 1] += '\\'.repeat(slashes.length >> 1) + (isLiteral ? '"' : '')
      if (isDoubled) at += 1
      if (!isLiteral) isQuoted = !isQuoted
    }
  }
  return words
}

test('a word survives PowerShell 5.1, which only adds quotes if it sees a space outside of any', async () => {
  const survives = (text: string): void => {
    const word = /^\$\(.* else \{ (.*) \}\)$/s.exec(quote(text))?.[1] ?? quote(text)
    const inner = /^['"]/.test(word) ? word.slice(1, -1) : word
    const value = word.startsWith("'") ? inner.replace(/(['‘’‚‛])\1/g, '$1') : inner
    const needsQuotes = value.split('"').some((part, at) => at % 2 === 0 && part.includes(' '))
    expect(argumentsOf(`${needsQuotes ? `"${value}"` : value} next`)).toEqual([text, 'next'])
  }
  await fc.assert(fc.property(fc.string({ unit }), survives), {
    examples: examples.map((text) => [text]),
  })
})

testIf(isInstalled('pwsh'), 'it needs PowerShell')(
  'PowerShell passes the words on, in its old and its new way',
  async () => {
    for (const mode of ['Legacy', 'Standard']) {
      // The old way of PowerShell 7 differs from 5.1: it does not count a quote after a backslash.
      const isComparable = (text: string) => mode === 'Standard' || !text.includes('\\"')
      const words = [
        ...examples,
        ...(await fc.sample(fc.string({ unit }), { numRuns: 100 })),
      ].filter(isComparable)
      const print = 'console.log(JSON.stringify(process.argv.slice(2)))'
      const line = ['-e', print, 'first', ...words].map(quote).join(' ')
      const script = `$PSNativeCommandArgumentPassing = '${mode}'; ${quoteProgram(process.execPath, 'win32')} ${line}`
      const encoded = Buffer.from(script, 'utf16le').toString('base64')
      const printed = execFileSync('pwsh', ['-NoProfile', '-EncodedCommand', encoded], {
        encoding: 'utf8',
      })
      expect(JSON.parse(printed)).toEqual(words)
    }
  },
)
