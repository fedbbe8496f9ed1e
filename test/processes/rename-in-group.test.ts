/** A rename with 500 links while two other devices, one of them offline, write in fifty of the linking notes. */
import { expect, test } from 'vitest'
import { exportVault, importVault, linksOf, listNotes } from '../shared/links/vault.ts'
import { here, startGroup, until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const bodyOf = (n: number) =>
  `# Day ${n}\n\nDug the [[Garden]] all day.\n\n- water the [beds](../Garden.md#Beds)\n- rest\n`

/** `notes` link to the renamed one, and the other devices write in the first `written` of them. */
async function renameWhileWriting(notes: number, written: number, programs = {}) {
  const group = await startGroup(['Desk', 'Online', 'Away'], here, programs)
  try {
    const [desk, online, away] = group.devices
    const vault = { 'Garden.md': '# Beds\n' }
    for (let n = 0; n < notes; n++) vault[`Days/${n}.md`] = bodyOf(n)
    await importVault(desk, vault)
    const ids = Object.fromEntries((await listNotes(desk)).map(({ title, id }) => [title, id]))
    const idOf = (n: number) => ids[n]
    const status = async (device) => (await device.call('GET', '/v1/status')).body
    const settled = () =>
      until('all devices to agree', async () => {
        const all = await Promise.all(group.devices.map(status))
        const indexes = new Set(all.map(({ cluster }) => cluster.appliedIndex))
        return indexes.size === 1 && all.every(({ outbox }) => outbox.pending === 0)
      })
    await settled()
    const write = async (device, n: number, edit: (text: string) => string) => {
      const { body } = await device.call('GET', `/v1/notes/${idOf(n)}`)
      const put = { body: edit(body.body), baseRev: body.rev }
      expect((await device.call('PUT', `/v1/notes/${idOf(n)}?wait=0`, put)).status).toBeLessThan(
        300,
      )
    }

    // Away writes while the others sleep, then sleeps through the rename.
    for (const device of [desk, online]) device.signal('SIGSTOP')
    await until('Away to be alone', async () => (await status(away)).cluster.leaderId === null)
    for (let n = 0; n < written; n++) {
      await write(away, n, (text) => `${text.replace('the [[', 'the muddy [[')}\nSee [[Garden]].\n`)
    }
    await away.end('SIGTERM')
    for (const device of [desk, online]) device.signal('SIGCONT')
    await until('a leader', async () => {
      return (await desk.call('GET', `/v1/notes/${idOf(0)}?read=linearizable`)).status === 200
    })

    const typing = (async () => {
      for (let n = 0; n < written; n++) {
        await write(online, n, (text) => text.replace('#Beds)', '#Beds) twice'))
      }
    })()
    const path = `/v1/notes/${ids.Garden}/rename?wait=60000`
    const renamed = await desk.call('POST', path, { name: 'Back yard' })
    await typing
    expect([renamed.status, renamed.body.updated.length]).toEqual([200, notes])
    await away.start()
    await settled()

    for (const device of group.devices) {
      // The late link keeps its text. The export writes it with the note's name.
      const expected = {}
      for (let n = 0; n < notes; n++) {
        const repaired = bodyOf(n)
          .replace('[[Garden', '[[Back yard')
          .replace('Garden.md', 'Back%20yard.md')
        const merged = repaired.replace('the [[', 'the muddy [[').replace('#Beds)', '#Beds) twice')
        expected[`Days/${n}.md`] = n < written ? `${merged}\nSee [[Back yard]].\n` : repaired
      }
      expect(await exportVault(device)).toMatchObject(expected)
    }
    expect((await linksOf(desk, ids.Garden)).backlinks).toHaveLength(notes)
    for (let n = 0; n < written; n++) {
      const { links } = await linksOf(desk, idOf(n))
      expect(links.map(({ target }) => target)).toEqual(Array(3).fill('Back yard.md'))
    }
  } finally {
    await group.close()
  }
}

test('every link is right and no word is lost', () => renameWhileWriting(250, 50))

test('the same holds in a smaller vault when the other devices run the previous release', async (context) => {
  const old = await releaseOrSkip(context, previousRelease)
  await renameWhileWriting(30, 10, { Online: old, Away: old })
})
