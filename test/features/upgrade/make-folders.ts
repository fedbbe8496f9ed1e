/** Has a release write a mirror and a backup, for make-fixture.ts. */
import { existsSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { type HeadlessDevice, until } from '../../support/headless-device.ts'
import { create, edit, get, observe, observeAttachments, send } from './observe.ts'

const picture = (label: string) => Buffer.from(`\x89PNG\r\n\x1a\n${label}`, 'latin1')

async function writeInQuire(device: HeadlessDevice) {
  for (const name of ['pond.png', 'unused.png', 'discarded.png'])
    await device.call('PUT', `/v1/files/${name}`, undefined, { body: picture(name) })
  await send(device, 'DELETE', '/v1/files/discarded.png')
  for (const topic of ['the budget for May', 'hiring a gardener'])
    await create(device, { body: `# Meeting\n\nWe talked about ${topic}.\n` })
  const roof = await create(device, { title: 'Roof', body: 'Tiles.\n', notebook: 'Home/Repairs' })
  for (const line of ['Ask for a quote.', 'The quote came.'])
    await edit(device, roof, (text) => `${text}${line}\n`)
  await create(device, {
    body: `# Garden\n\n![](pond.png)\n\nSee [[Roof]] and [the repairs](quire-note:${roof}).\n`,
    notebook: 'Home',
    tags: ['outside'],
  })
  await create(device, { title: 'Why? A/B', body: 'No file can have this title.\n' })
  await create(device, { body: '# Books\n\n- Emma\n' })
  const trashed = await create(device, { body: 'Old plan\n' })
  await edit(device, trashed, (text) => `${text}Given up.\n`)
  await send(device, 'DELETE', `/v1/notes/${trashed}`)
}

async function writeInFolder(device: HeadlessDevice, mirror: string) {
  const write = (path: string, content: string | Buffer) => {
    mkdirSync(dirname(join(mirror, path)), { recursive: true })
    writeFileSync(join(mirror, path), content)
    const seconds = Math.floor(Date.now() / 1000)
    utimesSync(join(mirror, path), seconds, seconds)
  }
  await until('the files', () => existsSync(join(mirror, 'Books.md')))
  write('Books.md', `${readFileSync(join(mirror, 'Books.md'))}- Persuasion\n`)
  write('Trips/map.png', picture('map'))
  write('Trips/Japan.md', '---\ntags: [travel]\n---\n![](map.png)\n\n[Books](../Books.md)\n')
  write('Trips/Packing.md', '\ufeff# What to pack\r\n\r\n- boots\r\n')
  write('.obsidian/app.json', '{}')
  await until('the notes from the folder', async () => {
    const texts = (await observe(device)).map(({ text }) => text).join()
    const hasAll = ['Persuasion', 'map.png', 'boots'].every((word) => texts.includes(word))
    return hasAll && (await get(device, '/v1/status')).mirror.isUpToDate
  })
}

/** Writes `mirror` and `disk` in `root`. Null for a release that has neither feature. */
export async function writeFolders(device: HeadlessDevice, root: string) {
  const mirror = join(root, 'mirror')
  const disk = join(root, 'disk')
  if ((await device.call('PUT', '/v1/mirror', { folder: mirror })).status === 404) return null
  await writeInQuire(device)
  await writeInFolder(device, mirror)
  mkdirSync(disk)
  const { path } = await send(device, 'POST', '/v1/backups', { folder: disk })
  const backup = relative(disk, path).replaceAll(sep, '/')
  return { mirror, disk, backup, attachments: await observeAttachments(device) }
}
