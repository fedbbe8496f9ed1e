/** A phone whose storage takes no more bytes. */

import { expect, test } from 'vitest'
import { FullStorage, sendFirstMsMax } from '../../../src-main/app/guest/full-storage.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { blank, Home, id, now } from './home.ts'
import { type Member, screensOf } from './writing.ts'

const list = '# Groceries\n\n- tea\n- tea\n\nTake 5 mg\n'
const photo = Buffer.from('GIF89a view')

/** Runs the phone as its worker and its page do. */
class App {
  readonly home: Home
  restarts = 0
  #storage: FullStorage
  #wasFull = false
  /** Bytes that can still be written. As in a browser, removing a file frees none at once. */
  room = Infinity

  constructor(home: Home) {
    this.home = home
    const { phone } = home
    const portsOf = phone.ports.bind(phone)
    const restart = (): void => {
      this.restarts++
      this.#wasFull = true
      phone.crash(false)
    }
    phone.ports = () => {
      const ports = portsOf()
      const { disk } = phone
      disk.write = (name, at, bytes) => {
        if (bytes.length > this.room) return Promise.resolve(0)
        this.room -= bytes.length
        return Object.getPrototypeOf(disk).write.call(disk, name, at, bytes)
      }
      this.#storage = new FullStorage({ ...ports, restart, wasFull: this.#wasFull })
      this.#wasFull = false
      this.#storage.prepare({ dir: 'group-a' })
      return { ...ports, disk: this.#storage.disk }
    }
  }

  /** Offline. */
  static async withList(): Promise<App> {
    const app = new App(await Home.withNote(list))
    await app.start()
    return app
  }

  get member(): Member {
    return this.home.guest.current
  }

  async start(): Promise<void> {
    await this.home.restartPhone({ isPowerCut: false })
    await this.home.done(this.#storage.watch(this.home.guest))
  }

  async runOnline(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 100) {
      this.home.phone.connect()
      await this.home.run(100)
      if (this.home.guest === null) await this.start()
    }
    await this.home.leave()
    if (this.home.guest === null) await this.start()
  }

  /** False: it was not saved. */
  async append(line: string, noteId = id): Promise<boolean> {
    const body = `${await this.home.textOn(this.member, noteId)}${line}\n`
    const writing = this.member.writes().putText(noteId, { body, baseRev: null }, now)
    return (await this.home.done(writing)).ok
  }

  async hostTexts(): Promise<string[]> {
    return [...(await this.home.done(screensOf(await this.home.computer()))).values()]
  }
}

test.each(['while it runs', 'before it starts'])(
  'a phone that fills up %s sends its saved edits and attachments once, and recovers [V26]',
  async (when) => {
    const app = await App.withList()
    const { home } = app
    const computer = await home.computer()
    const { value: file } = await home.done(
      app.member.attachments.put({ source: '', path: 'view.gif' }, [photo]),
    )
    await app.append('- milk')
    await app.append(`![](${file.path})`)
    await home.done(app.member.writes().create({ ...blank, body: 'Trip' }, now))
    await home.replace(computer, 'Groceries', 'Shopping')
    app.room = 0
    expect(await app.append('- refused')).toBe(false)
    expect(home.phone.badge(id)).toBe('unsaved')
    if (when === 'before it starts') await app.start()

    await app.runOnline(8_000)
    const merged = `${list.replace('Groceries', 'Shopping')}- milk\n![](${file.path})\n`
    expect(await app.hostTexts()).toEqual([merged, 'Trip'])
    expect(await home.done(computer.attachments.read(file.hash, 0, 99))).toEqual(
      new Uint8Array(photo),
    )
    expect([await home.textOn(app.member), home.phone.badge(id)]).toEqual([merged, 'synced'])
    expect(app.member.self.failure.message).toContain('This phone’s storage is full')
    expect(await app.append('- refused')).toBe(false)

    await app.start()
    expect(home.phone.badge(id)).toBe('only-here')
    await app.runOnline(5_000)
    app.room = Infinity
    await home.waitFor(() => app.member.self.failure === null)
    expect(await app.append('- eggs')).toBe(true)
    await app.start()
    expect(await home.textOn(app.member)).toBe(`${merged}- eggs\n`)
    await home.sync()
    expect(await app.hostTexts()).toEqual([`${merged}- eggs\n`, 'Trip'])
    expect([...computer.attachments.records()]).toHaveLength(1)
    expect(app.restarts).toBe(when === 'while it runs' ? 1 : 0)
  },
)

test('typing on after edits were sent without a record doubles none of them [V26]', async () => {
  const app = await App.withList()
  await app.append('- milk')
  await app.home.replace(app.member, '5 mg', '10 mg')
  await app.append('- milk')
  app.room = 0
  await app.runOnline(8_000)
  app.home.phone.crash(false)
  app.room = Infinity
  await app.start()
  await app.home.replace(app.member, '10 mg\n- milk\n- milk', '5 mg\n- milk\n- oat milk')
  await app.home.sync()
  expect(await app.hostTexts()).toEqual([`${list}- milk\n- oat milk\n`])
  expect((await app.home.computer()).machine.state.notes.get(id).conflicts).toEqual([])
})

test('a full phone that needs a snapshot rescues its edit of a deleted note once [V26]', async () => {
  const app = await App.withList()
  const { home } = app
  const writes = (await home.computer()).writes()
  await app.append('- milk')
  for (const kind of ['trash', 'purge'])
    await home.done(writes.editMetadata(id, { kind }, { ms: 5_000 }))
  for (let count = 0; count < 30; count++) await home.done(writes.create(blank, { ms: 5_000 }))
  for (const room of [0, 0, Infinity]) {
    home.phone.crash(false)
    app.room = room
    await app.start()
    await app.runOnline(8_000)
    expect((await app.hostTexts()).filter(Boolean)).toEqual([`${list}- milk\n`])
  }
})

test('a full phone is not restarted while it is offline or has nothing to send', async () => {
  const app = await App.withList()
  await app.home.replace(await app.home.computer(), '5 mg', '10 mg')
  app.room = 0
  await app.runOnline(5_000)
  app.room = Infinity
  await app.home.waitFor(() => app.member.self.failure === null)
  await app.append('- milk')
  app.room = 0
  await app.append('- eggs')
  await app.home.run(5_000)
  expect(app.restarts).toBe(0)
})

test('a restarted phone that has space but has lost its host takes edits again', async () => {
  const app = await App.withList()
  await app.append('- milk')
  app.room = 0
  app.home.phone.connect()
  await app.home.waitFor(() => app.restarts === 1)
  app.room = Infinity
  await app.start()
  await app.home.run(sendFirstMsMax - 2_000)
  expect(await app.append('- eggs')).toBe(false)
  await app.home.run(3_000)
  expect(await app.append('- eggs')).toBe(true)
})

test.each(seedRange(6))(
  'whenever the storage fills or the app ends, each saved line arrives once (seed %i) [V26]',
  async (seed) => {
    const random = seededRandom(seed)
    const app = await App.withList()
    const { home } = app
    const saved: string[] = []
    const refused: string[] = []
    const timesIn = (lines: string[], line: string) => lines.filter((each) => each === line).length
    const checkHost = async (hasAll: boolean): Promise<void> => {
      const lines = (await app.hostTexts()).join('').split('\n')
      for (const line of new Set([...saved, ...refused])) {
        expect(timesIn(lines, line), line).toBeLessThanOrEqual(
          timesIn([...saved, ...refused], line),
        )
        if (hasAll) expect(timesIn(lines, line), line).toBeGreaterThanOrEqual(timesIn(saved, line))
      }
    }
    const type = async (): Promise<void> => {
      const line = `- ${random.below(4)} eggs`
      const isBlocked = app.member.self.writeBlocker() !== null
      if (await app.append(line)) saved.push(line)
      else if (!isBlocked) refused.push(line) // it is saved if there is space before the app ends
    }
    const changeRoom = (): void => {
      app.room = [0, random.below(3_000), Infinity][random.below(3)]
    }
    const steps = [
      type,
      type,
      type,
      changeRoom,
      () => app.start(),
      () => {
        changeRoom()
        return app.start()
      },
      () => app.runOnline(random.below(4_000)),
      async () => home.replace(await home.computer(), '# ', `# ${random.below(9)}`),
    ]
    for (let step = 0; step < 40; step++) {
      await steps[random.below(steps.length)]()
      await checkHost(['on-host', 'synced'].includes(home.phone.badge(id)))
    }
    app.room = 0
    await app.runOnline(10_000)
    await checkHost(true)
    app.room = Infinity
    await app.start()
    await home.sync()
    await checkHost(true)
  },
)
