import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect } from 'vitest'
import { publishChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { type Household, until } from '../../app/support/devices.ts'
import { quire } from '../cli/support.ts'

/** A device as the desktop app runs it. */
export async function startApp(house: Household, dir: string) {
  const device = await house.start('Laptop', dir)
  const closeChannel = publishChannel(device, dir)
  await until('the channel', () => existsSync(join(dir, 'channel.json')))
  return { device, quit: () => closeChannel().then(() => house.stop(device)) }
}

export async function importVault(house: Household, dir: string, files: Record<string, string>) {
  const folder = join(await house.newDir(), 'vault')
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  expect(await quire(['--data-dir', dir, 'import', folder])).toMatchObject({ code: 0 })
  const notes = Object.keys(files).filter((name) => /\.(md|canvas|base)$/.test(name))
  await until('canvases and bases are notes', async () => {
    const { lines } = await quire(['--data-dir', dir, 'list', '--data-notes'])
    return lines.length >= notes.length
  })
}

export function canvasWith(text: string): string {
  const card = { id: 'a1', type: 'text', text, x: 0, y: 0, width: 200, height: 100 }
  return JSON.stringify({ nodes: [card], edges: [] })
}
