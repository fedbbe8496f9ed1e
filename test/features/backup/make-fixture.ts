/** Writes the fixture of the present backup format: `npx tsx test/features/backup/make-fixture.ts`. That of a released format is never made again. */

import { writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { carriedPair } from '../../app/support/carried.ts'
import { Household, value } from '../../app/support/devices.ts'
import { backupsOn } from '../../app/support/operations.ts'
import { readFolder } from '../upgrade/folders.ts'
import { carriedFixtureFile } from './support.ts'

const house = new Household()
const { desktop } = await carriedPair(house)
const disk = await house.newDir()
const path = relative(disk, value(await backupsOn(desktop).create(disk)).path)
writeFileSync(carriedFixtureFile, gzipSync(JSON.stringify({ files: readFolder(disk).files, path })))
await house.close()
