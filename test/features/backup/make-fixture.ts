/** Writes the fixture of the present backup format: `npx tsx test/features/backup/make-fixture.ts`. That of a released format is never made again. */

import { writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { Household, value } from '../../app/support/devices.ts'
import { backupsOn } from '../../app/support/operations.ts'
import { readFolder } from '../upgrade/folders.ts'
import { cheap, fill, fixtureFile, passphrase } from './support.ts'

const house = new Household()
const [device, disk] = [await house.start('Kitchen laptop', undefined, cheap), await house.newDir()]
await fill(device)
const plain = relative(disk, value(await backupsOn(device).create(disk)).path)
const encrypted = relative(disk, value(await backupsOn(device).create(disk, passphrase)).path)
const { files } = readFolder(disk)
writeFileSync(fixtureFile, gzipSync(JSON.stringify({ files, plain, encrypted })))
await house.close()
