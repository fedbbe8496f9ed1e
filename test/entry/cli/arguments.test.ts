/** No argument or option is ignored. Each mistake is refused before the command looks for a device. */
import { expect, test } from 'vitest'
import { type Command, exitCodes } from '../../../src-main/entry/cli/command.ts'
import { commands } from '../../../src-main/entry/cli/command-table.ts'
import { quire } from './support.ts'

/** The shortest call of a command that the parser accepts. */
const callOf = ({ usage }: Command) =>
  usage.split(' ').map((word, at) => (at === 0 ? word : 'word'))
const optionsOf = ({ options = {} }: Command) => Object.keys(options).map((each) => each.split(' '))

const verbs = commands.flatMap((command) => [
  { command, call: callOf(command), siblings: [] },
  ...(command.subcommands ?? []).map((verb) => ({
    command: verb,
    call: [command.usage, ...callOf(verb)],
    siblings: command.subcommands,
  })),
])

async function expectRefused(args: string[], cause: string | RegExp, code = exitCodes.usage) {
  expect(await quire(args), args.join(' ')).toMatchObject({
    code,
    stdout: '',
    stderr: expect.stringMatching(cause),
  })
}

test('a name with a space needs quotes', () =>
  expectRefused(['device', 'rename', 'Laptop', 'Work', 'laptop'], 'too many arguments'))

test('every verb refuses a surplus argument and an unknown option', async () => {
  for (const { command, call } of verbs) {
    const code = command.usageExitCode
    if (!command.usage.includes('...'))
      await expectRefused([...call, 'surplus'], /too many arguments|unknown command/, code)
    await expectRefused([...call, '--no-such'], 'unknown option', code)
  }
})

test('every verb refuses the options of its siblings, before it and after it', async () => {
  for (const { command, call, siblings } of verbs) {
    const own = optionsOf(command).map(([name]) => name)
    const others = new Map(siblings.flatMap(optionsOf).filter(([name]) => !own.includes(name)))
    for (const [at, [name, value]] of [...others].entries()) {
      const option = value === undefined ? [name] : [name, 'word']
      const place = at % 2 === 0 ? 1 : call.length
      await expectRefused(call.toSpliced(place, 0, ...option), `has no option ${name}\\.`)
    }
  }
})

test.for([
  ['list --tag a --tag b', '--tag can be given only once'],
  ['device remove A --by B --by C', '--by can be given only once'],
  ['search plum --all --limit 5', '--all or --limit'],
  ['today milk --raw', '--raw without'],
  ['view Books --language tasks --view All', '--view names'],
  ['export folder --force', 'only a zip'],
  ['backup --list --passphrase-file key', 'without --passphrase-file'],
  ['backup --stop-encrypting --passphrase-file key', 'without --passphrase-file'],
  ['restore disk --list --all', 'only one of'],
  ['restore disk --list Soup', 'only one of'],
  ['service install --print --force', '--print or --force'],
])('quire %s is refused', ([line, cause]) => expectRefused(line.split(' '), cause))
