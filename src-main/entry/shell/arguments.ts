import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { isMarkdownFile } from '../../../src-shared/basics/paths.ts'
import { noteInLink, noteLink } from '../../../src-shared/ipc/note-link.ts'
import { type ServeOptions, serveFlags, serveOptionsOf } from '../serve/options.ts'

/** What the command line requests, from this process or from the instance that is already running. */
export interface StartRequest {
  /** A link to this note was opened. */
  readonly note: NoteId | null
  /** The full paths of the Markdown files to open. */
  readonly files: readonly string[]
  readonly isQuickNote: boolean
  /** Started at login: opens no window if the system has a tray. */
  readonly isBackground: boolean
  /** `quire add` has put a text into the inbox; no window opens. */
  readonly isAdding: boolean
}

export const quickNoteFlag = '--quick-note'
export const backgroundFlag = '--background'
export const noSandboxFlag = '--no-sandbox'
const addVerb = 'add'
const flags = { ...serveFlags, collection: { type: 'string' } } as const

/** Chromium adds and reorders arguments, so each one is searched for at any position. Relative paths start at `from`. */
export function parseStartRequest(argv: readonly string[], from = workingDir()): StartRequest {
  const positionals = positionalsOf(argv).map(({ value }) => value)
  const isAdding = positionals.includes(addVerb)
  return {
    note: argv.map(noteInLink).find((id) => id !== null) ?? null,
    files: isAdding ? [] : positionals.filter(isMarkdownFile).flatMap((each) => pathOf(each, from)),
    isQuickNote: argv.includes(quickNoteFlag),
    isBackground: argv.includes(backgroundFlag),
    isAdding,
  }
}

/** npm runs scripts in the project folder; INIT_CWD is the user's working directory. */
export function workingDir(): string {
  return process.env.INIT_CWD ?? process.cwd()
}

/** A Linux desktop passes addresses. None for one that names no file of this machine. */
function pathOf(given: string, from: string): readonly string[] {
  if (!/^[a-z][a-z\d+.-]+:\/\//i.test(given)) return [resolve(from, given)]
  try {
    return [fileURLToPath(given)]
  } catch {
    return []
  }
}

/** Without the links and files that one start was to open. */
function withoutTargets(args: readonly string[]): string[] {
  const files = positionalsOf(args).filter(({ value }) => isMarkdownFile(value))
  return args.filter(
    (each, at) => noteInLink(each) === null && !files.some(({ index }) => index === at),
  )
}

/** Options that hold for one start only. */
const oneTimeOptions = ['quick-note', 'background', 'restore', 'partial', 'passphrase-file']

/**
 * The arguments for a new process that takes this one's place to serve a request. They are made from this process's own, because in
 * those of a second instance Chromium has separated the options from their values.
 */
export function argumentsFor(request: StartRequest, own: readonly string[]): string[] {
  return [
    ...withoutTargets(withoutOptions(own, oneTimeOptions)),
    ...(request.isQuickNote ? [quickNoteFlag] : []),
    ...request.files,
    ...(request.note === null ? [] : [noteLink(request.note)]),
  ]
}

/** Options that belong to one data folder. The others say how to run on this machine. */
const folderOptions = [
  'data-dir',
  'collection',
  'name',
  'mirror',
  'api-port',
  'peer-port',
  'public-address',
  'key-file',
]

/** The arguments for another collection's process, from this one's. A folder of null is the default collection. */
export function argumentsOfSibling(own: readonly string[], dataDir: string | null): string[] {
  const shared = withoutOptions(own, [...oneTimeOptions, ...folderOptions])
  return withCollection(withoutTargets(shared), dataDir)
}

/** Names the collection by its folder, which outlasts a rename. Null: the default collection. */
export function withCollection(args: readonly string[], dataDir: string | null): string[] {
  const others = withoutOptions(args, ['data-dir', 'collection'])
  if (dataDir === null) return others
  // On Windows, Electron exits at once if any argument follows a link.
  const link = others.findIndex((each) => noteInLink(each) !== null)
  return others.toSpliced(link === -1 ? others.length : link, 0, `--collection=${dataDir}`)
}

function withoutOptions(args: readonly string[], names: readonly string[]): string[] {
  const dropped = tokensOf(args).flatMap((token) => {
    if (token.kind !== 'option' || !names.includes(token.name)) return []
    return token.inlineValue === false ? [token.index, token.index + 1] : [token.index]
  })
  return args.filter((_, index) => !dropped.includes(index))
}

/** The last value of an option; empty if it has none. Null: it is not given. */
export function optionValue(args: readonly string[], name: keyof typeof flags): string | null {
  const given = tokensOf(args).filter((token) => token.kind === 'option' && token.name === name)
  const last = given.at(-1)
  return last?.kind === 'option' ? (last.value ?? '') : null
}

/** The text of `quire add TEXT…`. Empty: read it from standard input. Null: the command is not `add`. */
export function textToAdd(args: readonly string[]): string | null {
  const [verb] = positionalsOf(args)
  return verb?.value === addVerb ? args.slice(verb.index + 1).join(' ') : null
}

/** The arguments of `quire mcp`, without Chromium's switches before the verb. Null: the command is not `mcp`. */
export function mcpArguments(args: readonly string[], from: string): readonly string[] | null {
  const [verb] = positionalsOf(args)
  if (verb?.value !== 'mcp') return null
  const own = args.slice(verb.index).filter((each) => each !== noSandboxFlag)
  return [...givenOptions(args.slice(0, verb.index), from), ...own]
}

/** The arguments that are neither an option nor an option's value. */
function positionalsOf(args: readonly string[]) {
  return tokensOf(args).filter((token) => token.kind === 'positional')
}

function tokensOf(args: readonly string[]) {
  const options = { options: flags, strict: false, allowPositionals: true } as const
  return parseArgs({ args: [...args], ...options, tokens: true }).tokens
}

/** Parses the options of `npm run serve` from a command line that also has Chromium's. `dataDir` is the default. */
export function deviceOptions(
  args: readonly string[],
  { from, dataDir }: { readonly from: string; readonly dataDir: string },
): Outcome<ServeOptions, string> {
  if (optionValue(args, 'data-dir') !== null && optionValue(args, 'collection') !== null)
    return fail('Use either --collection or --data-dir.')
  const given = [`--data-dir=${dataDir}`, ...givenOptions(args, from)]
  try {
    return serveOptionsOf(parseArgs({ args: given, options: flags }).values, from, {})
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error))
  }
}

/** Quire's own options on the command line, with `--data-dir` made absolute. */
export function givenOptions(args: readonly string[], from: string): readonly string[] {
  return tokensOf(args).flatMap((token) => {
    if (token.kind !== 'option' || !Object.hasOwn(flags, token.name)) return []
    const { name, value } = token
    if (value === undefined) return [`--${name}`]
    const isPath = ['data-dir', 'restore', 'passphrase-file', 'key-file', 'mirror'].includes(name)
    return [`--${name}=${isPath && value !== '' ? resolve(from, value) : value}`]
  })
}
