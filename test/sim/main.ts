/** `npm run sim -- [NAME] [OPERAND …] [--option value …]`: the simulations by name; without one, whole groups. */
import { alone } from './alone.ts'
import { carrying } from './carrying.ts'
import { clashes } from './clashes.ts'
import { editing } from './editing.ts'
import { erasing } from './erasing.ts'
import { fullDisks } from './full-disks.ts'
import { group } from './group.ts'
import { histories } from './histories.ts'
import { mutants } from './mutants.ts'
import { renames } from './renames.ts'

const simulations: Readonly<
  Record<
    string,
    (options: ReadonlyMap<string, string>, operands: readonly string[]) => number | Promise<number>
  >
> = {
  alone,
  carrying,
  clashes,
  copied: (options) => group(options, 'copied'),
  editing,
  erasing,
  'full-disks': fullDisks,
  group: (options) => group(options),
  guests: (options) => group(options, 'guests'),
  histories,
  joining: (options) => group(options, 'joining'),
  mutants,
  renames,
  returning: (options) => group(options, 'returning'),
  traveling: (options) => group(options, 'traveling'),
}

function optionsOf(args: readonly string[]): ReadonlyMap<string, string> {
  const options = new Map<string, string>()
  args.forEach((word, at) => {
    if (!word.startsWith('--')) return
    const next = args[at + 1]
    options.set(word.slice(2), next === undefined || next.startsWith('--') ? 'true' : next)
  })
  return options
}

function operandsOf(args: readonly string[]): readonly string[] {
  return args.filter((word, at) => !word.startsWith('--') && !args[at - 1]?.startsWith('--'))
}

const given = process.argv.slice(2)
const isNamed = given[0] !== undefined && !given[0].startsWith('--')
const [name = '', ...args] = isNamed ? given : ['group', ...given]
const simulation = simulations[name]
if (simulation === undefined) {
  console.error(
    `There is no simulation "${name}". There are: ${Object.keys(simulations).join(', ')}.`,
  )
  process.exitCode = 2
} else process.exitCode = await simulation(optionsOf(args), operandsOf(args))
