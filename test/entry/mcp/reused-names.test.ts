/**
 * An assistant that is limited to Work draws its titles and aliases from three names, which the hidden notes use too. `SEED` is the first
 * story, and `RUNS` their number.
 */
import { expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { Household, value, wait } from '../../app/support/devices.ts'
import { linksOn, run } from '../../app/support/operations.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { canvasText, fileCard } from '../../support/canvases.ts'
import { seedRange } from '../../support/volume.ts'
import { connectAssistant } from './support.ts'
import { startApp } from './vault.ts'

const callsPerStory = 30

/** In hidden titles, aliases and notebooks, and never in a call or in a note that may be read. */
const marker = 'zebra'
const names = ['Untitled', 'Budget', 'Accounts']
const allowed = ['Work', 'Work/Deep', 'Work/Deep/Down']
const hidden = [marker, `${marker}/Health`, `Private/${marker}/Old`]

function drawLink(dice: Dice): string {
  const name = dice.pick(names)
  return dice.pick([
    `[[${name}]]`,
    `![[${name}]]`,
    `![[${name}#Steps]]`,
    `[see](${name}.md)`,
    `![[${name}.canvas]]`,
    `![[${name}.txt]]`,
  ])
}

function drawText(dice: Dice): string {
  const name = dice.pick(names)
  return dice.pick(['', `# ${name}\n`, `---\naliases: [${name}]\n---\n`, `See ${drawLink(dice)}`])
}

/** Resolves to the notes that the assistant may change, and to those that only link. */
async function fill(device: Device, dice: Dice) {
  const create = async (notebook: string, title: string, body: string, more = {}) =>
    value(await device.notes.create({ notebook, title, body, ...more }, wait)).id
  const canvas = (notebook: string, title: string) => {
    const cards = [fileCard('a', dice.pick(names) + dice.pick(['.md', '.canvas', '.txt']))]
    return create(notebook, title, canvasText(cards), { dataKind: 'canvas' })
  }
  // Without a link, which the user's renames below would rewrite.
  const own = [await create(dice.pick(allowed), dice.pick(names), '')]
  const outside: string[] = []
  for (const name of names) {
    const notebook = dice.pick(hidden)
    const kind = dice.pick(['title', 'title', 'alias', 'former', 'none'])
    if (kind === 'title') await create(notebook, name, `---\naliases: [${marker}]\n---\n# Steps`)
    if (kind === 'alias')
      await create(notebook, `${marker} ${name}`, `---\naliases: [${name}]\n---`)
    if (kind === 'former')
      value(await linksOn(device).rename(await create(notebook, name, ''), `${name} of ${marker}`))
    if (dice.chance(40)) outside.push(await canvas(notebook, name))
    if (dice.chance(30))
      value(await device.files.put(`${notebook}/${name}.txt`, [Buffer.from(marker)], wait, false))
  }
  own.push(await canvas(dice.pick(allowed), dice.pick([...names, 'Board'])))
  const links = () => `Links\n\n${drawLink(dice)} ${drawLink(dice)}`
  outside.push(await create(dice.pick(hidden), `Diary of ${marker}`, links()))
  const index = await create(dice.pick(allowed), 'Index', links())
  return { own, outside, index }
}

function drawCall(dice: Dice, own: readonly string[]): readonly [string, object] {
  const note = dice.pick(own)
  const name = dice.pick(names)
  const notebook = dice.pick(allowed)
  return dice.pick<[string, object]>([
    [
      'create_note',
      { title: dice.pick([name, name, `${name}.txt`]), text: drawText(dice), notebook },
    ],
    ['create_note', { text: `# ${name}\n\n${drawLink(dice)}`, notebook }],
    ['rename_note', { note, title: name }],
    ['rename_note', { note, title: name }],
    ['move_note', { note, notebook }],
    ['edit_note', { note, find: dice.pick(names), replace: name }],
    ['append_to_note', { note, text: drawLink(dice) }],
    ['set_property', { note, name: dice.pick(['aliases', 'title']), value: name }],
    ['remove_property', { note, name: 'aliases' }],
    ['trash_note', { note }],
    ['restore_note', { note }],
  ])
}

test.for(seedRange(4))(
  'no answer has a hidden name, and every link from or to a hidden note keeps its target (seed %i)',
  async (seed, { onTestFinished }) => {
    const dice = new Dice(seed)
    const house = new Household()
    const dir = await house.newDir()
    const { device, quit } = await startApp(house, dir)
    const assistant = await connectAssistant(dir, ['--write', '--notebook', 'Work'])
    onTestFinished(() =>
      assistant
        .close()
        .then(quit)
        .then(() => house.close()),
    )
    const { own, outside, index } = await fill(device, dice)
    const { links, view } = await device.member()
    const targetsOf = async (id: string): Promise<(string | null)[]> => {
      await links.settled()
      const listed = await run(device, 'GET /v1/notes/{id}/links', { id, dataNotes: true })
      return value(listed).links.map(
        ({ noteId, target }) => noteId ?? target?.split('/').at(-1) ?? null,
      )
    }
    const log: string[] = []
    const attempt = async (tool: string, args: object) => {
      const answer = await assistant.attempt(tool, args)
      expect(answer.text, log.join('\n')).not.toContain(marker)
      return answer
    }
    /** The first target of each link in a hidden note. */
    const meant = new Map<string, string>()
    const checkHiddenLinks = async (): Promise<void> => {
      for (const id of outside) {
        for (const [at, target] of (await targetsOf(id)).entries()) {
          const first = meant.get(`${id} ${at}`) ?? target
          if (first === null) continue
          meant.set(`${id} ${at}`, first)
          const kept = view.summary(first)?.trashed ? [first, null] : [first]
          expect(kept, log.join('\n')).toContain(target)
        }
      }
    }
    const leadingOut = async () =>
      (await targetsOf(index)).map((target) => (own.includes(target ?? '') ? null : target))

    await checkHiddenLinks()
    let madeCount = 0
    for (let call = 0; call < callsPerStory; call++) {
      const [tool, args] = drawCall(dice, own)
      const before = await leadingOut()
      const { isError, text } = await attempt(tool, args)
      log.push(`${tool} ${JSON.stringify(args)}: ${text}`)
      if (isError) continue
      madeCount++
      if (tool === 'create_note') own.push(JSON.parse(text).id)
      await checkHiddenLinks()
      const after = await leadingOut()
      // A note that returns from Trash gets back the links within the notebooks.
      if (tool !== 'restore_note')
        expect(after, log.join('\n')).toEqual(before.map((target, at) => target ?? after[at]))
      const texts = await Promise.all([...own, index].map((id) => links.notes.text(id)))
      expect(texts.join('\n'), log.join('\n')).not.toContain(marker)
    }
    for (const note of [...own, index])
      for (const tool of ['read_note', 'list_links', 'list_backlinks'])
        await attempt(tool, { note })
    await attempt('run_query', { query: 'TABLE file.outlinks, file.inlinks, file.aliases' })
    expect(madeCount, 'not everything is refused').toBeGreaterThan(0)
  },
)
