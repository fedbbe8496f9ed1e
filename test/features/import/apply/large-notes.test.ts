import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { afterEach, expect, test } from 'vitest'
import { bodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { importLoose } from '../loose-files.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const large = `${'grown by many merges\n'.repeat(Math.ceil((bodyBytesMax * 1.1) / 21))}end`

test('a note above the size limit of one edit is imported, brought into a group, edited, and exported again', {
  timeout: 3_600_000,
}, async () => {
  const host = await house.start('Laptop')
  const joiner = await house.start('NAS')
  const file = { path: 'large.md', bytes: Buffer.from(large) }
  const report = value(await importLoose(joiner, '', [file]))
  expect(report).toMatchObject({ imported: 1, refused: [] })
  await house.pair(host, joiner, true)
  const { id } = await until('it came along', async () => (await host.notes.all())[0])
  const read = async () => value(await host.notes.read(id, { linearizable: false }))
  await until('all of it', async () => (await read()).body.length === large.length)
  const { rev } = (await read()).summary
  applied(await host.notes.putText(id, { body: `${large}!`, baseRev: rev }, wait))
  const zip = await buffer(host.transfer.exportZip())
  const other = await house.start('Other')
  const from = { source: '', isConfirmed: false }
  expect(
    value(await (await other.transfer.importing()).upload(Readable.from([zip]), from)),
  ).toMatchObject({
    imported: 1,
  })
  const there = value(await other.notes.read(id, { linearizable: false }))
  expect((there.draft ?? there.body) === `${large}!`).toBe(true)
})
