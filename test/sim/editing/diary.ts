/**
 * Devices that keep one diary, offline for days. Its entries differ in their first line and repeat the rest, so a merge that
 * mistakes equal lines for one line shows here, and not among the unique words of `world.ts`.
 */
import { loadedNote } from '../../../src-main/logic/replicated/state.ts'
import { Device } from './device.ts'
import { Dice } from './dice.ts'
import { Merges } from './merges.ts'
import { Tokens } from './tokens.ts'
import type { LogEntry } from './world.ts'

const noteId = '1'.padStart(32, '0')
const titles = [(n) => `Day ${n}`, (n) => `## ${n} May`, (n) => `**Recipe ${n}**`] satisfies ((
  n: number,
) => string)[]
const bodies = [
  ['- [ ] pills', '- [ ] walk', '- [ ] call Ann'],
  ['- 2 eggs', '- flour', '- milk', '', 'Mix and bake.'],
  ['Slept well.', 'Rain all day.', '### Meals', '- soup'],
  ['', '| what | done |', '| --- | --- |', '| run | yes |'],
]

export interface DiaryOutcome {
  readonly entries: number
  /** Entries that do not stand whole under their first line, with exactly the ticks that somebody made. */
  readonly fused: number
}

export function runDiary(seed: number): DiaryOutcome {
  const dice = new Dice(seed)
  const title = dice.pick(titles)
  const body = dice.pick(bodies)
  const isNewestFirst = dice.chance(30)
  const merges = new Merges(new Tokens())
  const devices = Array.from(
    { length: 2 + dice.below(2) },
    (_, at) => new Device(String(1001 + at), 4, () => '2026-11-20T00:00:00.000Z', merges),
  )
  const log: LogEntry[] = []
  /** The lines of each entry as they must stand in the end, by its first line. */
  const entries = new Map<string, string[]>()

  const edit = (device: Device, change: (text: string) => [number, number, string] | null) => {
    const window = device.openWindow(noteId)
    const made = change(window.text)
    if (made !== null) window.type(...made)
    device.pushWindow(window, false)
  }
  const write = (device: Device) => {
    const lines = [title(entries.size + 1), ...body].map((line) =>
      dice.chance(40) ? line.replace('[ ]', '[x]') : line,
    )
    entries.set(lines[0] as string, lines)
    edit(device, (text) => {
      const at = isNewestFirst ? 'Log\n'.length : text.length
      return [at, at, `\n${lines.join('\n')}\n`]
    })
  }
  const tick = (device: Device) =>
    edit(device, (text) => {
      const [first, lines] = dice.pick([...entries])
      const row = 1 + dice.below(lines.length - 1)
      const from = text.indexOf(`\n${first}\n`)
      if (from < 0 || !lines[row]?.startsWith('- [')) return null
      lines[row] = lines[row].replace('[ ]', '[x]')
      const at = from + 1 + lines.slice(0, row).join('\n').length + '\n- ['.length
      return text[at] === 'x' ? null : [at, at + 1, 'x']
    })
  const connect = (device: Device) => {
    do {
      device.apply(log.slice(device.applied), { isReceived: dice.chance(80), isOffline: true })
      device.save()
      while (!device.isSaved) device.finishWrite()
      for (const data of device.propose().flat()) log.push({ index: log.length + 1, term: 1, data })
    } while (device.applied < log.length)
  }

  devices[0]?.create(noteId, 'Log\n')
  for (const device of devices) connect(device)
  for (let day = 0, days = 4 + dice.below(12); day < days; day++) {
    const device = dice.pick(devices)
    if (entries.size > 0 && dice.chance(50)) tick(device)
    if (dice.chance(70)) write(device)
    if (dice.chance(35)) connect(device)
  }
  for (const device of devices) connect(device)

  const text = loadedNote((devices.at(-1) as Device).state, noteId)?.body ?? ''
  const expected = [...entries.values()].map((lines) => `\n${lines.join('\n')}\n`)
  const missing = expected.filter((entry) => !text.includes(`\n${entry}`)).length
  const hasMore = text.length !== 'Log\n'.length + expected.join('').length
  return { entries: entries.size, fused: Math.max(missing, Number(hasMore)) }
}
