/** The variables that decide what a generated test tries (../support/volume.ts). A failure is repeated with the same ones. */
import { isBrowserTest } from './files.ts'

const names = ['QUIRE_SCALE', 'SEED', 'RUNS'] as const

export type Settings = Partial<Record<(typeof names)[number], string>>

export function settingsOf(env: NodeJS.ProcessEnv): Settings {
  return Object.fromEntries(names.flatMap((name) => (env[name] ? [[name, env[name]]] : [])))
}

/** Variables that give a program these settings, and no inherited ones. */
export function envWith(settings: Settings): NodeJS.ProcessEnv {
  return Object.fromEntries(names.map((name) => [name, settings[name]]))
}

export function repeatCommand(file: string, settings: Settings): string {
  const variables = Object.entries(settings).map(([name, value]) => `${name}=${value}`)
  const program = isBrowserTest(file) ? 'npm run test:window --' : 'npx vitest run'
  return [...variables, program, file].join(' ')
}
