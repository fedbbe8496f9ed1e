import { expect, test } from 'vitest'
import { Home, id } from './home.ts'

const photo = [new TextEncoder().encode('a photo')]

test('a host without a majority merges a phone’s edit with its own, and later passes both and the picture on without the phone', async () => {
  const home = await Home.withNote('Call Ann\n\n- tea\n')
  await home.join(home.host, await home.addComputer())
  await home.sync()
  home.wires.isolate(home.host.host)
  await home.waitFor(async () => !(await home.mayPropose()))
  await home.leave()
  const { value: file } = await home.done(
    home.guest.current.attachments.put({ source: '', path: 'a.png' }, photo),
  )
  await home.replace(home.guest.current, 'tea', `tea ![](${file.path})`)
  await home.replace(await home.computer(), 'Ann', 'Ann and Bo')
  const merged = `Call Ann and Bo\n\n- tea ![](${file.path})\n`

  home.phone.connect()
  for (const member of [await home.computer(), home.guest.current])
    await home.waitFor(async () => (await home.textOn(member)) === merged)
  await home.waitFor(() => home.guest.badge(id) === 'on-host')
  await home.leave()

  home.wires.heal()
  const other = await home.memberOf(home.machines[1])
  await home.waitFor(() => other.attachments.unchanged.committedAt(file.path) !== null)
  await home.waitFor(() => other.attachments.info(other.attachments.at(file.path)).isHere)
  await home.waitFor(
    async () => !other.documents.pending(id) && (await home.textOn(other)) === merged,
  )
  await home.sync()
  await home.waitFor(() => home.guest.badge(id) === 'synced')
  expect(await home.textOn(home.guest.current)).toBe(merged)
})
