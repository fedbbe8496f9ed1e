/**
 * `npm run test:lan -- real [WORDS]`: the networks that people really have, with the programs that are on them: one line for
 * each scenario, with the time until a new note is everywhere or what the person is told. Needs root, and a machine of its own.
 * QUIRE_SLOW_MINUTES=10 looks at the slow network for as long.
 */
import { namespacesSkipReason } from '../namespaces.ts'
import { Table } from '../table.ts'
import { installPrograms } from './programs.ts'
import { scenarios } from './scenarios.ts'

/** Answers how many scenarios failed. `message`: only those whose name has them. */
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
