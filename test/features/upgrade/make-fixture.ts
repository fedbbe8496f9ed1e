/** `npm run fixture -- COMMIT` runs that release, and stores its data directories in fixtures/COMMIT.json.gz. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join as joinPath } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { ZipFile } from 'yazl'
import { HeadlessDevice, until } from '../../support/headless-device.ts'
import { releaseProgram, releases } from '../../support/releases.ts'
import { placesIn } from './collections.ts'
import { type Fixture, fixturesDir } from './fixture.ts'
import { readFolder, rootMark } from './folders.ts'
import { writeFolders } from './make-folders.ts'
import { create, edit, get, join, send, settled } from './observe.ts'
import { store } from './store-device.ts'
import { trip } from './trip.ts'

const [commit] = process.argv.slice(2)
if (commit === undefined) throw new Error('Usage: npm run fixture -- COMMIT')
const program = await releaseProgram(commit)
const folder = mkdtempSync(joinPath(tmpdir(), 'quire-fixture-'))
const devices: HeadlessDevice[] = []
const offline = '?wait=0'
const firstWithCollections = '39c0134'
const firstWithBundlesAndEncryption = 'b384247'
const isSince = (release: string) => releases.indexOf(commit) >= releases.indexOf(release)

/** The ports are stored in the directories. They are below those that a system gives to other programs. */
async function start(name: string, dataDir = joinPath(folder, name), args: string[] = []) {
  const port = ['--peer-port', String(29_410 + devices.length)]
  const device = new HeadlessDevice(name, dataDir, [...port, ...args]).use(program)
  devices.push(device)
  return device.start()
}

const patch = (device: HeadlessDevice, id: string, metadata: object, query = '') =>
  send(device, 'PATCH', `/v1/notes/${id}${query}`, metadata)

/** One note for each thing that a note can have. */
async function writeVaried(device: HeadlessDevice, label: string, lines = 1_000) {
  const diary = await create(device, { body: `# Diary ${label}\n`, tags: ['daily', 'home/garden'] })
  for (const day of [1, 2, 3])
    await edit(device, diary, (text) => `${text}\n${day} May\n- [ ] walk\n`)
  await patch(device, diary, { pinned: true, notebook: 'Home' })
  const long = await create(device, {
    title: `Long ${label}`,
    body: 'Grüße, 世界 🌍\n'.repeat(4 * lines),
  })
  await edit(device, long, (text) => `${text}${'and so on\n'.repeat(7 * lines)}`)
  const trashed = await create(device, { body: `Old plan ${label}` })
  await send(device, 'DELETE', `/v1/notes/${trashed}`)
  const purged = await create(device, { body: `Secret ${label}` })
  await send(device, 'DELETE', `/v1/notes/${purged}?purge=true`)
  const letter = await create(device, { body: `Letter ${label}\nfirst draft` })
  for (const draft of ['second', 'third', 'last']) {
    await edit(device, letter, (text) => text.replace(/\w+ draft/, `${draft} draft`))
  }
  await send(device, 'DELETE', `/v1/notes/${letter}/history?before=3`)
  const zip = new ZipFile()
  zip.addBuffer(Buffer.from(`\ufeff# Soup ${label}\r\n\r\n- salt\r\n`), `recipes/soup ${label}.md`)
  zip.end()
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/zip',
  }
  await device.call('POST', '/v1/import', undefined, {
    headers,
    body: await buffer(zip.outputStream),
  })
  return { diary, trashed, long }
}

async function stop(device: HeadlessDevice, remaining: HeadlessDevice) {
  await device.end('SIGTERM')
  await until(
    'no leader',
    async () => (await get(remaining, '/v1/status')).cluster.leaderId === null,
  )
}

async function loseAndRecover(lost: HeadlessDevice, device: HeadlessDevice) {
  await stop(lost, device)
  await send(device, 'POST', '/v1/recover', { confirm: device.name })
  await until('the new id', async () => (await get(device, '/v1/status')).cluster.leaderId !== null)
}

/** Leaves a note with a text receipt and a title receipt. */
async function writeConflict(one: HeadlessDevice, other: HeadlessDevice) {
  const id = await create(one, { title: 'Trip', body: 'We meet at noon.\n' })
  await settled(one, other)
  await stop(other, one)
  await edit(one, id, (text) => text.replace('noon', 'ten'), offline)
  await patch(one, id, { title: 'Trip to Oslo' }, offline)
  await one.end('SIGTERM')
  await other.start()
  await edit(other, id, (text) => text.replace('noon', 'three'), offline)
  await patch(other, id, { title: 'Trip to Bergen' }, offline)
  await one.start()
  await settled(one, other)
}

/** Recover writes a snapshot, so every kind of note is both in a snapshot and in the log after it. */
async function solo() {
  const device = await start('Solo')
  const lost = await start('Tablet')
  await join(device, lost)
  await settled(device, lost)
  const { diary } = await writeVaried(device, 'one')
  await settled(device, lost)
  await edit(lost, diary, (text) => `${text}\nWritten on the tablet.\n`)
  await writeConflict(device, lost)
  await loseAndRecover(lost, device)
  await writeVaried(device, 'two')
  await edit(device, diary, (text) => `${text}\nWritten after the snapshot.\n`)
  // Release 7101224 has no attachments.
  await device.call('PUT', '/v1/files/plan.txt', undefined, { body: 'a plan' })
  return store(device, 'SIGTERM')
}

async function pair() {
  const laptop = await start('Laptop')
  const desktop = await start('Desktop')
  await join(laptop, desktop)
  await settled(laptop, desktop)
  const { diary, trashed, long } = await writeVaried(laptop, 'shared')
  const list = await create(desktop, {
    body: 'Shopping\n- milk\n- eggs\n',
    tags: ['errands', 'old'],
  })
  await patch(desktop, list, { pinned: true, notebook: 'Home' })
  const done = await create(desktop, { body: 'Call the plumber' })
  await writeConflict(laptop, desktop)
  await stop(desktop, laptop)
  await edit(laptop, diary, (text) => text.replace('1 May\n- [ ]', '1 May\n- [x]'), offline)
  await create(laptop, { body: 'Only on the laptop', tags: ['new'] }, offline)
  await send(laptop, 'POST', `/v1/notes/${trashed}/restore${offline}`)
  const Laptop = await store(laptop, 'SIGTERM')
  await desktop.start()
  await edit(desktop, diary, (text) => `${text}\n4 May\n- [x] walk\n`, offline)
  await edit(desktop, list, (text) => text.replace('milk', 'oat milk'), offline)
  await patch(
    desktop,
    list,
    { title: 'Groceries', tags: ['errands', 'food'], pinned: false, notebook: 'Town' },
    offline,
  )
  await send(desktop, 'DELETE', `/v1/notes/${done}${offline}`)
  // Long texts make the outbox store differences.
  const body = `Only on the desktop\n${'a line\n'.repeat(500)}`
  const local = await create(desktop, { body }, offline)
  for (const word of ['one', 'two', 'three']) {
    for (const id of [local, long]) {
      await edit(
        desktop,
        id,
        (text) => `${text}${`${word} `.repeat(word === 'one' ? 400 : 1)}`,
        offline,
      )
    }
  }
  return { Laptop, Desktop: await store(desktop, 'SIGKILL') }
}

async function mirrorAndBackup(): Promise<Pick<Fixture, 'folders'>> {
  const keeper = await start('Keeper')
  const written = await writeFolders(keeper, folder)
  if (written === null) return {}
  const device = await store(keeper, 'SIGTERM')
  const mirror = readFolder(written.mirror)
  const disk = readFolder(written.disk)
  return { folders: { ...written, device, mirror, disk } }
}

/** The second collection has recovered twice and reads pictures, which gives two of its files their version 2. */
async function twoCollections(): Promise<Pick<Fixture, 'collections'>> {
  if (!isSince(firstWithCollections)) return {}
  const home = joinPath(folder, 'home')
  const { defaultDir, listPath, env } = placesIn(home)
  const command = [joinPath(program, '../quire.cjs'), 'collections']
  const quire = (...args: string[]) =>
    execFileSync(process.execPath, [...command, ...args], { env, encoding: 'utf8' }).trim()
  const workDir = quire('new', 'Work')
  quire('rename', 'My notes', 'Private')
  const usual = await start('Home', defaultDir)
  await create(usual, { body: '# Plan\n\nA week by the sea.\n' })
  const work = await start('Office', workDir)
  const plan = await create(work, { body: '# Plan\n\nThe budget for May.\n' })
  for (const name of ['Lost', 'Stolen']) {
    const other = await start(name)
    await join(work, other)
    await settled(work, other)
    await edit(other, plan, (text) => `${text}Written on ${name}.\n`)
    await settled(work, other)
    await loseAndRecover(other, work)
  }
  await send(work, 'PUT', '/v1/picture-text', { languages: ['eng'] })
  return {
    collections: {
      list: readFileSync(listPath, 'utf8').replaceAll(dirname(defaultDir), rootMark),
      Private: await store(usual, 'SIGTERM'),
      Work: await store(work, 'SIGTERM'),
    },
  }
}

/**
 * Three voters and a learner, in a group that has a canvas and has committed a bundle. The learner has brought a committed edit to
 * `Away`, whose merged versions wait as a bundle, and carries them.
 */
async function waitingBundle(): Promise<Pick<Fixture, 'group'>> {
  if (!isSince(firstWithBundlesAndEncryption)) return {}
  const leader = await start('Study')
  const other = await start('Server')
  const away = await start('Away')
  const learner = await start('Pi')
  await join(leader, other)
  await join(leader, away)
  await settled(leader, other, away)
  const id = await create(leader, { body: trip.plan })
  const packing = await create(leader, { body: trip.plan })
  await leader.call('PUT', '/v1/files/Route.canvas', undefined, { body: trip.canvas })
  await join(leader, learner)
  const home = [leader, other, learner]
  const hasText = (device: HeadlessDevice, note: string, words: string) =>
    until(`“${words}” on ${device.name}`, async () => {
      const { draft, body } = await get(device, `/v1/notes/${note}`)
      return (draft ?? body).includes(words)
    })
  const writeAlone = async (note: string) => {
    await away.start()
    for (const entry of trip.entries)
      await edit(away, note, () => trip.plan.replace(trip.noEntry, entry), offline)
  }
  const endAll = (ended: HeadlessDevice[]) => Promise.all(ended.map((each) => each.end('SIGTERM')))

  await Promise.all([away, learner].map((device) => hasText(device, packing, trip.noEntry)))
  await endAll([away, ...home])
  await writeAlone(packing)
  await Promise.all(home.map((device) => device.start()))
  await settled(leader, other, away)
  await away.end('SIGTERM')
  await edit(leader, id, (text) => text.replace(trip.meeting, trip.laterMeeting))
  await Promise.all(home.map((device) => hasText(device, id, trip.laterMeeting)))
  const Study = await store(leader, 'SIGTERM')
  const Server = await store(other, 'SIGTERM')
  await learner.end('SIGTERM')
  await writeAlone(id)
  await learner.start()
  await hasText(away, id, trip.laterMeeting)
  await hasText(learner, id, trip.entries.at(-1))
  const Away = await store(away, 'SIGKILL')
  return { group: { Study, Server, Away, Pi: await store(learner, 'SIGTERM') } }
}

/** It has a public address too, which gives its settings version 3. */
async function encryptedFolder(): Promise<Pick<Fixture, 'encrypted'>> {
  if (!isSince(firstWithBundlesAndEncryption)) return {}
  const dataDir = joinPath(folder, 'Sealed')
  const passphrase = 'seven wombats row a boat'
  const keyFile = joinPath(folder, 'key')
  const recoveryFile = joinPath(folder, 'recovery')
  writeFileSync(keyFile, passphrase, { mode: 0o600 })
  const plain = await start('Sealed', dataDir, ['--public-address', '127.0.0.1:29499'])
  // Few lines, because encrypted text does not compress.
  await writeVaried(plain, 'converted', 10)
  await plain.end('SIGTERM')
  const secrets = ['--passphrase-file', keyFile, '--recovery-file', recoveryFile]
  const command = [joinPath(program, '../quire.cjs'), 'encryption', 'on', '--data-dir', dataDir]
  execFileSync(process.execPath, [...command, ...secrets])
  const sealed = await start('Sealed', dataDir, ['--key-file', keyFile])
  await writeVaried(sealed, 'sealed', 10)
  await sealed.call('PUT', '/v1/files/plan.txt', undefined, { body: 'a plan' })
  const recoveryCode = readFileSync(recoveryFile, 'utf8').trim()
  return { encrypted: { device: await store(sealed, 'SIGTERM'), passphrase, recoveryCode } }
}

try {
  const fixture: Fixture = {
    Solo: await solo(),
    ...(await pair()),
    ...(await mirrorAndBackup()),
    ...(await twoCollections()),
    ...(await waitingBundle()),
    ...(await encryptedFolder()),
  }
  writeFileSync(
    joinPath(fixturesDir, `${commit}.json.gz`),
    gzipSync(JSON.stringify(fixture), { level: 9 }),
  )
} finally {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  rmSync(folder, { recursive: true, force: true })
}
