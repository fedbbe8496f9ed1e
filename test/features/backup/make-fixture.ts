/**
 * Writes the fixture of the present backup format: `node test/features/backup/make-fixture.ts`. That of a released format is never
 * made again. `firstKeys` is a device's `backup-keys/keys.json` of version 1.
 */

import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { encodeChecked } from '../../../src-main/features/backup/checked-json.ts'
import { Household, value } from '../../app/support/devices.ts'
import { backupsOn } from '../../app/support/operations.ts'
import { encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import { readFolder } from '../upgrade/folders.ts'
import { cheap, fill, passphrase, putFile, sealedFixtureFile } from './support.ts'

const house = new Household()
const dir = await house.newDir()
const { key, recoveryCode } = await encryptFolder(dir)
const device = await house.start('Laptop', dir, { ...cheap, key })
await fill(device)
await putFile(device, 'old.png', Buffer.from('Old'))
await putFile(device, 'map.png', Buffer.from('Map'))
const { changes, pending } = (await device.member()).attachments
changes.committer.isDue = () => false // so that the trashing waits, as without a majority
value(await changes.request('old.png', { kind: 'trash' }, { ms: 0 }))
pending.replacements.tick = () => undefined // so that the replacement waits too
value(await device.files.put('map.png', [Buffer.from('New map')], { ms: 0 }, true))
value(await backupsOn(device).setPassphrase(passphrase))
const disk = await house.newDir()
value(await backupsOn(device).create(disk, testPassphrase))
const { cipher, wrapped } = await device.backup.backups.keys.open()
const sealed = Buffer.from(cipher.identities.join('\n')).toString('base64')
const firstKeys = encodeChecked({ version: 1, isInUse: true, vault: 'file', sealed, wrapped })
const fixture = {
  files: readFolder(disk).files,
  secrets: [recoveryCode, testPassphrase, passphrase],
  firstKeys: firstKeys.toString('base64'),
}
writeFileSync(sealedFixtureFile, gzipSync(JSON.stringify(fixture)))
await house.close()
