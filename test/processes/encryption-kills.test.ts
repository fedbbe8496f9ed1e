/** [LK5] [LK6] The real command is killed while it turns encryption on or off, or changes the passphrase. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { rmSync, truncateSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { folderKeys, keyBySecret } from '../../src-main/app/encryption/folder-key.ts'
import { isOwnName } from '../../src-main/core/data-dir/own-names.ts'
import { measureSpace } from '../../src-main/storage/host/disk-space.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { measureConversion } from '../../src-main/storage/sealed/survey.ts'
import { attachmentOf, withWords } from '../app/encryption/folders.ts'
import { applied, Household, textOf, value, wait } from '../app/support/devices.ts'
import { run, versionsOf } from '../app/support/operations.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { cannotMount, mountPrivateDisk } from '../support/small-disks.ts'
import { firstSeed, runCount } from '../support/volume.ts'

const root = resolve(import.meta.dirname, '../..')
const smallDiskBytes = 24 * 1024 * 1024

/** Resolves to the number of changes that it made, or to null if it was killed. */
async function command(args, dieAt): Promise<number | null> {
  const child = spawn(
    process.execPath,
    ['--require', join(root, 'test/support/dying.cjs'), join(root, 'dist/quire.cjs'), ...args],
    {
      env: { ...process.env, QUIRE_TEST_DIE_AT: String(dieAt) },
      stdio: ['ignore', 'ignore', 'pipe'],
    },
  )
  const [errors, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')])
  const changes = /changes: (\d+)/.exec(errors)
  if (changes !== null) expect(code, errors).toBe(0)
  return changes && Number(changes[1])
}

async function story(house, dir, isTight) {
  const random = seededRandom(firstSeed() + Number(isTight))
  const below = (limit) => Buffer.from(random.bytes(4)).readUInt32LE() % limit
  const secrets = await house.newDir()
  const fileWith = (name, line) => {
    writeFileSync(join(secrets, name), line)
    return join(secrets, name)
  }
  const notes = new Map()
  const files = new Map()
  let passphrase = 'passphrase 0'
  let step = 0

  /** As the next start: checks everything, and writes some more. */
  const use = async (key, newNotes) => {
    const device = await house.start('Laptop', dir, { key })
    for (const [id, versions] of notes) {
      expect(await textOf(device, id)).toBe(versions.at(-1))
      for (const [at, body] of versions.entries())
        expect(value(await versionsOf(device).read(id, at + 1)).text).toBe(body)
    }
    for (const [path, bytes] of files) expect(await attachmentOf(device, path)).toEqual(bytes)
    for (let made = 0; made < newNotes; made++) {
      const versions = [`Note ${notes.size}\n\nwombat\n`, `Note ${notes.size}\n\nquokka\n`]
      const { id } = applied(await device.notes.create({ body: versions[0] }, wait))
      applied(await run(device, 'PUT /v1/notes/{id}', { id, body: versions[1] }, wait))
      notes.set(id, versions)
    }
    const bytes = Buffer.from(random.bytes(files.size === 0 ? 2_500_000 : below(70_000)))
    value(await device.files.put(`numbat ${step}.bin`, [bytes], wait, true))
    files.set(`numbat ${step}.bin`, bytes)
    await house.stop(device)
  }

  /** Leaves just the room that the check asks for. */
  const fill = async (isEncrypting) => {
    // To encrypt, the command first opens the notes, for the names of the other devices. Only a first opening writes much.
    if (isEncrypting) await command(['list', '--data-dir', dir], 0)
    const disk = new NodeDisk(dir)
    const { roomBytes } = await measureConversion({ disk, isOwn: isOwnName }, isEncrypting)
    const writtenBeforeBytes = isEncrypting ? 32_768 : 8_192
    const { free } = await measureSpace(dir)
    writeFileSync(join(dir, 'filler'), Buffer.alloc(free - roomBytes - writtenBeforeBytes))
  }

  /** Two fifths are near an end, where the keys are written. */
  const momentIn = (total) => {
    const near = below(Math.min(total, 30))
    return [1 + near, total - near][below(5)] ?? 1 + below(total)
  }

  await use(undefined, 100)
  const changesOf = {}
  const kills = { on: 0, off: 0, passphrase: 0 }
  const killsWanted = Math.max(3, runCount(25))
  while (
    kills.on + kills.off + kills.passphrase < killsWanted ||
    Object.values(kills).includes(0)
  ) {
    step++
    const isEncrypted = value(await folderKeys(dir)) !== null
    const verb = isEncrypted ? ['off', 'passphrase'][below(2)] : 'on'
    const next = verb === 'off' ? passphrase : `passphrase ${step}`
    const place = ['--data-dir', dir, '--key-file', fileWith('old', passphrase)]
    const flags = {
      on: [
        '--passphrase-file',
        fileWith('new', next),
        '--recovery-file',
        join(secrets, `code ${step}`),
      ],
      off: [],
      passphrase: ['--passphrase-file', fileWith('new', next)],
    }[verb]
    if (isTight) await fill(verb === 'on')
    // The first run of each kind lives, and counts its changes.
    const total = changesOf[verb] ?? 0
    const dieAt = total === 0 ? 0 : momentIn(total)
    const changes = await command(['encryption', verb, ...flags, ...place], dieAt)
    if (changes === null) kills[verb]++
    else changesOf[verb] = changes

    const keys = value(await folderKeys(dir))
    let key: unknown
    if (keys !== null) {
      const byNew = await keyBySecret(keys, next)
      if (changes !== null) expect(byNew.ok).toBe(true)
      if (byNew.ok) passphrase = next
      key = value(byNew.ok ? byNew : await keyBySecret(keys, passphrase))
      // The start that goes on is killed too.
      if (keys.state !== 'sealed')
        await command(
          ['doctor', '--data-dir', dir, '--key-file', fileWith('old', passphrase)],
          momentIn(total),
        )
    }
    if (isTight) truncateSync(join(dir, 'filler'))
    await use(key, 1)
    if (value(await folderKeys(dir)) !== null) expect(withWords(dir), `step ${step}`).toEqual([])
  }
  rmSync(join(dir, 'filler'), { force: true })
  console.info(`kills: ${JSON.stringify(kills)}, notes: ${notes.size}, attachments: ${files.size}`)
}

test('every note, version and attachment is there after each kill', {
  timeout: 900_000,
}, async (context) => {
  const house = new Household()
  context.onTestFinished(() => house.close())
  await story(house, await house.newDir(), false)
})

test('the same on a small file system, with just the room that is asked for', {
  timeout: 900_000,
}, async (context) => {
  const house = new Household()
  const disk = await mountPrivateDisk(await house.newDir(), smallDiskBytes)
  context.onTestFinished(() => house.close().finally(() => disk?.close()))
  if (disk === null) context.skip(cannotMount)
  await story(house, join(disk.folder, 'notes'), true)
})
