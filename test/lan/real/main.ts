/**
 * `npm run test:lan -- real [WORDS]`: realistic networks, with the programs that commonly run on them. Prints one line for each
 * scenario: the time until a new note is on all devices, or the message for the user. Needs root and a dedicated machine.
 * QUIRE_SLOW_MINUTES=10 sets how long the slow network is tested.
 */
import { namespacesSkipReason } from '../namespaces.ts'
import { Table } from '../table.ts'
import { installPrograms } from './programs.ts'
import { scenarios } from './scenarios.ts'

/** Returns how many scenarios failed. `message`: runs only those whose name contains it. */
export async function real(message: string): Promise<number> {
  const print = (line: string) => void process.stdout.write(`${line}\n`)
  const reason = namespacesSkipReason()
  if (reason !== null) {
    print(`nothing was tried: ${reason}`)
    return 1
  }
  installPrograms(print)
  const table = new Table()
  const chosen = Object.entries(scenarios).filter(([name]) => name.includes(message))
  for (const [name, scenario] of chosen) await table.step(name, scenario)
  print(`scenarios: ${chosen.length}, broken: ${table.broken}`)
  return chosen.length === 0 ? 1 : table.broken
}
