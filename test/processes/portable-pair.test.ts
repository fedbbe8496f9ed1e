/** Two real devices, with nothing that Windows or macOS lacks: the workflow runs this file there too. */
import { expect, onTestFinished, test } from 'vitest'
import { create, edit, get, settled } from '../features/upgrade/observe.ts'
import { startGroup, until } from '../support/headless-device.ts'

test('a pair syncs a note and a file, and merges edits that were saved apart before a kill', async () => {
  const group = await startGroup(['Laptop', 'Desktop'])
  onTestFinished(group.close)
  const [laptop, desktop] = group.devices
  const id = await create(laptop, { body: 'Grüße\r\n\r\n- milk\r\n- tea\r\n- eggs\r\n' })
  await desktop.call('PUT', '/v1/files/plan.txt', undefined, { body: 'a plan' })
  await until('the file', async () => `${await laptop.bytes('/v1/files/plan.txt')}` === 'a plan')
  await settled(laptop, desktop)

  await desktop.end('SIGKILL')
  await edit(laptop, id, (text) => text.replace('milk', 'oat milk'), '?wait=0')
  await laptop.end('SIGKILL')
  await desktop.start()
  await edit(desktop, id, (text) => text.replace('eggs', '6 eggs'), '?wait=0')
  await laptop.start()
  await settled(laptop, desktop)
  for (const device of group.devices) {
    const { body } = await get(device, `/v1/notes/${id}`)
    expect(body).toBe('Grüße\r\n\r\n- oat milk\r\n- tea\r\n- 6 eggs\r\n')
  }
})
