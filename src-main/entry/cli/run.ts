import { resolve } from 'node:path'
import { CommanderError, Option, Command as Parser } from 'commander'
import { appVersion } from '../../app/version.ts'
import { collectionAt, findCollection, readCollections } from '../collections/list.ts'
import { ApiError } from '../serve/api-client.ts'
import { keyFileVariable, platformDataDir } from '../serve/options.ts'
import {
  type Command,
  CommandError,
  type Context,
  exitCodes,
  type Host,
  orExit,
  usageError,
} from './command.ts'
import { commands, defaultCommand } from './command-table.ts'
import { Output, type Streams } from './output.ts'
import { printableText } from './printable.ts'

/** Markdown such as `- [ ] milk` or `---` cannot be an option. This prefix, which no argument can contain, hides it from the parser. */
const literalMark = '\0'
const dashedText = /^(-+\s|-{3})/

const placeOptions = ['dataDir', 'collection', 'keyFile']

interface Invocation {
  readonly command: Command
  readonly parser: Parser
}

/** Runs `quire ARGS` and returns the exit code. */
export async function runCli(
  args: readonly string[],
  host: Host,
  streams: Streams,
): Promise<number> {
  const state = { invocation: null as Invocation | null }
  const program = createProgram(streams)
  const register = (parent: Parser, command: Command): void => {
    const parser = addCommand(parent, command)
    if (command.run !== undefined) {
      parser.action(() => {
        state.invocation = { command, parser }
      })
    }
    for (const subcommand of command.subcommands ?? []) register(parser, subcommand)
  }
  for (const command of commands) register(program, command)
  // Looked up first, because an option can be refused before the parser reaches the command.
  const named = args.map((arg) => commands.find((each) => nameOf(each) === arg)).find(Boolean)
  const usageExitCode = named?.usageExitCode ?? exitCodes.usage
  try {
    const marked = args.map((arg) => (dashedText.test(arg) ? literalMark + arg : arg))
    program.parse(marked, { from: 'user' })
    return state.invocation === null ? 0 : await invoke(state.invocation, args, host, streams)
  } catch (error) {
    // Commander has printed its message, the help or the version.
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : usageExitCode
    new Output(streams, false).notice(describeError(error))
    if (!(error instanceof CommandError)) return exitCodes.failed
    return error.exitCode === exitCodes.usage ? usageExitCode : error.exitCode
  }
}

function createProgram({ stdout, stderr }: Streams): Parser {
  return new Parser('quire')
    .description('Notes on all your devices, with no cloud and no account.')
    .usage('[command] [options]')
    .option('--data-dir <dir>', 'the folder with this device’s notes (default: the desktop app’s)')
    .option('--collection <name>', 'the collection to use (default: the first one)')
    .option('--key-file <file>', 'the file with the passphrase or recovery code of encrypted notes')
    .option('--json', 'print the result as JSON')
    .version(appVersion, '--version', 'print the version')
    .helpOption('-h, --help', 'show help')
    .helpCommand('help [command]', 'show help for a command')
    .configureHelp({
      showGlobalOptions: true,
      subcommandTerm: (parser) => `${parser.name()} ${parser.usage().replace(/\[options] ?/, '')}`,
    })
    .configureOutput({
      writeOut: (text) => stdout.write(text),
      writeErr: (text) => stderr.write(printableText(removeLiteralMarks(text))),
    })
    .addHelpText('after', examplesText(['', 'add "Call the plumber"', 'search plumber']))
    .exitOverride()
}

function addCommand(parent: Parser, command: Command): Parser {
  const { usage, summary, details, options = {}, repeatable = [], subcommands = [] } = command
  const parser = parent
    .command(usage, { isDefault: command === defaultCommand })
    .summary(summary)
    .description(
      [`${summary[0]?.toUpperCase()}${summary.slice(1)}.`, details ?? []].flat().join(' '),
    )
    .addHelpText('after', examplesText(command.examples))
  const hint = usage.includes('...') ? ' Put -- before text that starts with a dash.' : ''
  parser.showHelpAfterError(helpAdvice(parser) + hint)
  // A verb's options may also stand before it. `refuseOtherVerbsOptions` checks that they are its own.
  const inherited = new Set(subcommands.flatMap((each) => Object.keys(each.options ?? {})))
  for (const flags of inherited) parser.addOption(refuseRepetition(new Option(flags).hideHelp()))
  for (const [flags, description] of Object.entries(options)) {
    const option = new Option(flags, description)
    if (repeatable.includes(option.name())) {
      option.argParser((value, earlier: string[] = []) => [...earlier, removeLiteralMarks(value)])
    } else if (!command.mayOverride) refuseRepetition(option)
    parser.addOption(option)
  }
  return parser
}

/** The parser would keep the last value, and `--tag a --tag b` would quietly mean only `b`. */
function refuseRepetition(option: Option): Option {
  if (!option.required) return option
  return option.argParser((value, earlier?: string) => {
    if (earlier === undefined || earlier === value) return value
    throw usageError(`${option.long} can be given only once.`)
  })
}

function refuseOtherVerbsOptions(parser: Parser): void {
  const group = parser.parent
  if (!group?.parent) return
  const isGiven = (option: Option) => group.getOptionValueSource(option.attributeName()) === 'cli'
  const isOwn = ({ long }: Option) => parser.options.some((each) => each.long === long)
  const other = group.options.find((option) => isGiven(option) && !isOwn(option))
  if (other === undefined) return
  throw usageError(`'quire ${pathOf(parser)}' has no option ${other.long}. ${helpAdvice(parser)}`)
}

function helpAdvice(parser: Parser): string {
  return `Run 'quire ${pathOf(parser)} --help' for usage.`
}

function pathOf(parser: Parser): string {
  return parser.parent?.parent ? `${parser.parent.name()} ${parser.name()}` : parser.name()
}

async function invoke(
  { command, parser }: Invocation,
  args: readonly string[],
  host: Host,
  streams: Streams,
): Promise<number> {
  refuseOtherVerbsOptions(parser)
  const options = parser.optsWithGlobals()
  for (const [name, value] of Object.entries(options)) {
    // In `--data-dir $UNSET --json`, the parser takes the next option as the value.
    const isOption = (each: unknown) => /^--[a-z]/.test(`${each}`) && args.includes(`${each}`)
    if ([value].flat().some(isOption) || (placeOptions.includes(name) && value === '')) {
      throw usageError(`--${name.replace(/[A-Z]/g, '-$&').toLowerCase()} needs a value.`)
    }
    if (typeof value === 'string') options[name] = removeLiteralMarks(value)
  }
  const out = new Output(streams, options.json === true)
  const given: string | undefined = options.keyFile ?? host.env[keyFileVariable]
  const keyFile = given ? resolve(host.cwd, given) : undefined
  const context = { ...host, ...choosePlace(options, host), keyFile, out }
  const result = await command.run?.(context, parser.args.map(removeLiteralMarks), options as never)
  return typeof result === 'number' ? result : exitCodes.done
}

function choosePlace(
  { dataDir, collection }: { readonly dataDir?: string; readonly collection?: string },
  { cwd, platform, env }: Host,
): Pick<Context, 'dataDir' | 'isDataDirGiven' | 'collection'> {
  if (dataDir !== undefined) {
    if (collection !== undefined) throw usageError('Use either --collection or --data-dir.')
    return { dataDir: resolve(cwd, dataDir), isDataDirGiven: true, collection: null }
  }
  const usual = { dataDir: platformDataDir(platform, env), isDataDirGiven: false, collection: null }
  if (collection === undefined) return usual
  const list = readCollections(usual.dataDir)
  const found = orExit(findCollection(list, collection), exitCodes.notRunning)
  const isDefault = collectionAt(list, found) === list.all[0]
  return isDefault ? usual : { ...usual, dataDir: found, collection }
}

function nameOf({ usage }: Command): string | undefined {
  return usage.split(' ')[0]
}

function removeLiteralMarks(text: string): string {
  return text.replaceAll(literalMark, '')
}

function examplesText(examples: readonly string[]): string {
  const lines = examples.map((each) => `  ${each.includes('quire ') ? each : `quire ${each}`}`)
  return `\nExample${lines.length > 1 ? 's' : ''}:\n${lines.map((line) => line.trimEnd()).join('\n')}`
}

function describeError(error: unknown): string {
  if (error instanceof CommandError || error instanceof ApiError) return error.message
  return `Something went wrong: ${error instanceof Error ? error.message : String(error)}`
}
