/** An import, two recoveries, and contents that wait for an update. */
import { deepStrictEqual, match } from 'node:assert'
import { type HeadlessDevice, until } from '../../../support/headless-device.ts'
import { enexNote, enexOf } from '../../import/exports.ts'
import { create, edit, get, join, send, settled } from '../observe.ts'
import { store } from '../store-device.ts'
import { readFile, replaceFile } from './canvas-texts.ts'
import { type Stage, storeAll } from './stage.ts'
import type { Story } from './story.ts'

/** `files` have a footnote and numbered lines of code, which this release garbles. The user has then edited both notes. */
export async function importedPages(stage: Stage): Promise<Story> {
  const html = `<p>The harvest weighed 10<a class="footnote-ref" href="#n2">2</a> kg in all.</p>
<pre><span class="ln">1</span>total = 2\n<span class="ln">2</span>40 + total</pre>
<p>Call the mill.</p><ol><li id="n2">When dry.</li></ol>`
  const files = {
    'harvest.html': `<html><head><title>Page</title></head><body>${html}</body></html>`,
    'harvest.enex': enexOf(enexNote('Note', html)),
  }
  const device = await stage.start('Laptop', '0.5.0')
  for (const [name, body] of Object.entries(files))
    await device.call('POST', `/v1/import?name=${name}`, undefined, { body })
  for (const { id } of (await get(device, '/v1/notes')).notes) {
    await edit(device, id, (text) => {
      match(text, /240 \+ total/)
      return text
        .replace('kg in all', 'kg without pears')
        .replace('240 + total', '40 + total + figs')
        .replace('Call the mill.\n\n', '')
        .replace('When dry.', 'When very dry.\n\nMine.')
    })
  }
  return { devices: await storeAll([device], 'SIGTERM'), files }
}

async function recover(device: HeadlessDevice): Promise<void> {
  await until('it may recover', async () => (await get(device, '/v1/recover')).allowed)
  await send(device, 'POST', '/v1/recover', { confirm: device.name })
}

/** Desk has recovered without Laptop, has changed one note and deleted another, and has recovered again. */
export async function twoRecoveries(stage: Stage): Promise<Story> {
  const [desk, laptop] = await stage.startGroup({ Desk: '0.6.0', Laptop: '0.6.0' })
  const spare = await stage.start('Spare', '0.6.0')
  const bill = await create(desk, { body: 'Bill', tags: ['unpaid'], pinned: true })
  const secret = await create(desk, { body: 'Secret' })
  await settled(desk, laptop)
  const Laptop = await store(laptop, 'SIGKILL')
  await recover(desk)
  await send(desk, 'PATCH', `/v1/notes/${bill}`, { tags: [], pinned: false })
  await send(desk, 'DELETE', `/v1/notes/${secret}?purge=true`)
  await join(desk, spare)
  await settled(desk, spare)
  await spare.end('SIGKILL')
  await recover(desk)
  const Desk = await store(desk, 'SIGTERM', { hasFormerGroups: true })
  return { devices: { Desk, Laptop }, bill }
}

/** One has replaced a file twice, which waits because Old cannot read such a command. */
export async function waitingContents(stage: Stage): Promise<Story> {
  const [one, old] = await stage.startGroup({ One: '0.8.0', Old: 'third' })
  await replaceFile(one, 'plan.txt', '1')
  await until('the file on Old', async () => (await readFile(old, 'plan.txt')) === '1')
  for (const content of ['2', '3'])
    deepStrictEqual(await replaceFile(one, 'plan.txt', content, 0), 202)
  match((await get(one, '/v1/status')).sentence, /update Quire on Old/)
  return { devices: await storeAll([one, old], 'SIGKILL') }
}
