/** A version of a small JSON file keeps its bytes, and an earlier version keeps its fields when it is written as the newest. */
import { readFileSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { expect, test } from 'vitest'
import { batchFiles, replacementFiles } from '../../../src-main/core/attachments/pending/formats.ts'
import { chosenFile } from '../../../src-main/core/cluster/chosen-voters.ts'
import { hintsFile } from '../../../src-main/core/cluster/discovery/address-hints.ts'
import { lastingAddressesFile } from '../../../src-main/core/cluster/discovery/lasting-addresses.ts'
import { samplesFile } from '../../../src-main/core/cluster/forks/log-samples.ts'
import { lostFile } from '../../../src-main/core/cluster/lost-file.ts'
import { reportsFile } from '../../../src-main/core/cluster/member-reports.ts'
import { peerRecordsFile } from '../../../src-main/core/cluster/peer-records.ts'
import { confirmedFile } from '../../../src-main/core/cluster/replication/confirmed-file.ts'
import { unconfirmedFile } from '../../../src-main/core/cluster/unconfirmed-members.ts'
import { informedFile } from '../../../src-main/core/cluster/unmet-members.ts'
import { hoursFile } from '../../../src-main/core/cluster/uptime.ts'
import { settingsFile } from '../../../src-main/core/data-dir/device-settings.ts'
import { intentFile } from '../../../src-main/core/data-dir/layout.ts'
import { parentFile } from '../../../src-main/core/data-dir/parent-file.ts'
import { unsentMarkFile } from '../../../src-main/core/data-dir/unsent-mark.ts'
import {
  earlierEntriesFile,
  renameFiles,
} from '../../../src-main/core/notes/renaming/rename-log.ts'
import { settingsFile as backupsFile } from '../../../src-main/features/backup/settings.ts'
import { settingsFile as mirrorFile } from '../../../src-main/features/mirror/settings.ts'
import { storedInvitationFile } from '../../../src-main/features/pairing/invitation-file.ts'
import { upgradeNoticeFile } from '../../../src-main/features/upgrade/upgrade-notice.ts'
import {
  decodeJsonFile,
  encodeJsonFile,
  type JsonFile,
} from '../../../src-main/storage/disk/json-file.ts'
import { value } from '../../app/support/devices.ts'
import { readFixture } from './fixture.ts'

function rewritten(file: JsonFile<unknown>, text: string): string {
  const read = value(decodeJsonFile(file, Buffer.from(text)))
  return Buffer.from(encodeJsonFile(file, read)).toString()
}

const { Laptop, folders } = readFixture('7250330')
const released = { ...folders.device.files, ...Laptop.files }

test.each([hintsFile, hoursFile, confirmedFile, unsentMarkFile, mirrorFile])(
  '$path is written as 0.4.0 wrote it',
  (file) => {
    const text = Buffer.from(released[file.path], 'base64').toString()
    expect(rewritten(file, text)).toBe(text)
  },
)

test('met.json of 0.4.0 keeps its peers in version 2, which has these bytes', () => {
  const text = Buffer.from(released[peerRecordsFile.path], 'base64').toString()
  const [[id, run]] = Object.entries(JSON.parse(text).met)
  const written = rewritten(peerRecordsFile, text)
  expect(JSON.parse(written)).toMatchObject({ version: 2, met: { [id]: [...run, false, 0] } })
  const met = { 2: [5, 'a', 40, true, 3] }
  const stored = JSON.stringify({ version: 2, met, crc32: crc32(JSON.stringify(met)) })
  expect(rewritten(peerRecordsFile, stored)).toBe(stored)
})

test.each([
  [backupsFile, { version: 1 }],
  [backupsFile, { version: 2, isEncrypted: true }],
  [backupsFile, { version: 3, isEncrypted: true, missingFiles: 2 }],
  [settingsFile, { version: 1 }],
  [settingsFile, { version: 2, pictureLanguages: ['eng'] }],
  [settingsFile, { version: 3, pictureLanguages: ['eng'], publicAddress: 'home.example.net:4711' }],
  [settingsFile, { version: 4, attachmentBytesMax: 5_000_000 }],
  [settingsFile, { version: 4, attachmentFolder: './Files' }],
])('$0.path with $1 keeps its fields in the newest version', (file, added) => {
  const stored = { ...JSON.parse(Buffer.from(released[file.path], 'base64').toString()), ...added }
  const written = JSON.parse(rewritten(file, JSON.stringify(stored)))
  expect(written).toEqual({ ...stored, version: file.version })
})

test('the marks in version 1 of lost.json are this device’s own', () => {
  expect(rewritten(lostFile, '{"version":1,"lost":["2"]}')).toBe(
    '{"version":2,"marks":[{"id":"2","at":0,"isTakenBack":false}]}',
  )
})

const carried = new URL('../../core/attachments/carried/carried-1.fixture', import.meta.url)
const lasting = new URL('../../core/cluster/discovery/lasting-addresses-1.fixture', import.meta.url)
const at = '2026-03-01T09:30:00.000Z'
const hash = 'a'.repeat(64)

test.each(
  [
    [lastingAddressesFile, readFileSync(lasting, 'utf8').trim()],
    [chosenFile, '{"version":1,"chosen":{"2":4}}'],
    [lostFile, '{"version":2,"marks":[{"id":"2","by":"3","at":7,"isTakenBack":false}]}'],
    [informedFile, '{"version":1,"informed":["2"]}'],
    [
      unconfirmedFile,
      `{"version":1,"members":[{"id":"2","name":"Laptop","addresses":["10.0.0.2:4711"],"pin":"${hash}","addedAt":9,"removedAt":null,"removedBy":null}]}`,
    ],
    [
      reportsFile,
      '{"version":1,"reports":{"2":{"boot":3,"serial":1,"applied":40,"waiting":2},"3":{"boot":0,"serial":1,"applied":null,"waiting":0,"isOlder":true}}}',
    ],
    [samplesFile, '{"version":1,"samples":[[7,2,null],[8,3,0]],"crc32":3768037418}'],
    [parentFile, `{"version":3,"clusterId":"c","index":7,"at":"${at}","earlier":[]}\n`],
    [
      parentFile,
      `{"version":3,"clusterId":"c","index":7,"restoredAt":"${at}","at":"${at}","earlier":[]}\n`,
    ],
    [
      upgradeNoticeFile,
      '{"version":1,"others":["Desktop"],"isDamaged":false,"lacksVersions":true}',
    ],
    [storedInvitationFile, '{"version":1,"host":"Desktop","members":[],"isHeard":true}'],
    [intentFile, '{"version":2,"aside":"1","outgoing":["wal"],"incoming":[],"isErasing":false}'],
    [intentFile, '{"version":1,"aside":"1","outgoing":[],"incoming":[],"isErasing":true}'],
    [earlierEntriesFile, '{"version":1,"items":[]}'],
    [
      renameFiles,
      '{"version":4,"changes":[],"repairs":[],"files":[],"id":"a","subject":{"from":"a","to":"b","kind":"tag"},"stage":"requested"}',
    ],
    [batchFiles, readFileSync(carried, 'utf8').trim()],
    [
      replacementFiles,
      `{"version":1,"client":"2","at":"${at}","baseHash":"${hash}","file":{"source":"","path":"a.png","hash":"${hash}","size":1,"type":"image/png"}}`,
    ],
  ].map(([file, text]: [JsonFile<unknown>, string]) => ({ ...file, text })),
)('$path keeps its bytes', (file) => {
  expect(rewritten(file, file.text)).toBe(file.text)
})
