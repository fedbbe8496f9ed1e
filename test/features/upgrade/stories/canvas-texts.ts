/** The canvases and bases of the stories, and how a script and a user get at them. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { canvasText, card, fileCard } from '../../../support/canvases.ts'
import type { HeadlessDevice } from '../../../support/headless-device.ts'
import { base, canvas } from '../../mirror/support/new-files.ts'

/** A card for each letter. */
export const board = (ids: string) =>
  canvasText([...ids].map((id) => card(id, { x: 300 * id.charCodeAt(0) })))

export const books = (limit: number, name: string) =>
  `views:\n  - type: table\n    name: All\n    limit: ${limit}\nfilters: ${name}\n`

/** As no version of Quire writes it. */
export const foreignCanvas = `${JSON.stringify({ nodes: [card('t')] }, null, 3)}\r\n`

export type Vault = Record<string, string>

export const vaultIn = (folder: string): Vault => ({
  [`${folder}/Books.base`]: `filters: file.inFolder("${folder}")\n${base()}`,
  [`${folder}/Day 1/Untitled.canvas`]: canvas(),
  [`${folder}/Day 2/Untitled.canvas`]: canvas(),
  [`${folder}/Ideas.canvas`]: canvas('boat'),
  [`${folder}/Plan.canvas`]: canvasText([fileCard('a', `${folder}/Rome.md`)]),
  [`${folder}/Rome.md`]: 'See ![[Plan.canvas]]\n',
})

/** Leaves the files alone that are as they should be. */
export function writeVault(dir: string, vault: Vault): void {
  for (const [path, text] of Object.entries(vault)) {
    const file = join(dir, path)
    mkdirSync(dirname(file), { recursive: true })
    if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text)
  }
}

/** Empty while the device lacks the file. */
export const readFile = (device: HeadlessDevice, path: string) =>
  device.bytes(`/v1/files/${path}`).then(String, () => '')

/** Resolves to the status. */
export async function replaceFile(
  device: HeadlessDevice,
  path: string,
  body: string,
  waitMs = 60_000,
): Promise<number> {
  const route = `/v1/files/${path}?replace=true&wait=${waitMs}`
  return (await device.call('PUT', route, undefined, { body })).status
}

const reads = ['files', 'notes', 'tasks', 'search?query=plums&files=true'].map((path) => [
  'GET',
  path,
])

/** Each request of a script that treats canvases and bases as files, with its answer, without dates. */
export async function runScript(device: HeadlessDevice): Promise<string[]> {
  const lines = []
  for (const [method, path, body] of [
    ...reads,
    ['PUT', 'files/Work/Plan.canvas?replace=true&wait=60000', board('b')],
    ['PUT', 'files/Work/Plan.canvas?replace=true&wait=60000', board('b')],
    ['PUT', 'files/work/plan.canvas?wait=60000', board('b')],
    ['DELETE', 'files/Books.base'],
    ...reads,
    ['POST', 'files/Books.base/restore'],
    ['DELETE', 'files/Books.base?purge=true'],
    ['DELETE', 'files/Books.base'],
    ...reads,
  ]) {
    const answer = await device.call(method, `/v1/${path}`, undefined, { body })
    const text = JSON.stringify(answer.body).replace(/\d{4}-\d\d-\d\d/g, '')
    lines.push(`${method} ${path}: ${answer.status} ${text}`)
  }
  return lines
}
