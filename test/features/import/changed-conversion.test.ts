/** A release imported a file, and today's converter reads the same file differently. */
import { expect, test } from 'vitest'
import { devicesPerTest } from '../../processes/upgrade-devices.ts'
import { readStory } from '../upgrade/stories/story.ts'

const { resume } = devicesPerTest()

test('a second import keeps the edits in and beside the lines that are converted anew', async () => {
  const story = readStory('imported-pages-0.5.0')
  const [device] = await resume(story, 'Laptop')
  const importAll = async () => {
    for (const [name, body] of Object.entries(story.files))
      await device.call('POST', `/v1/import?name=${name}`, undefined, { body })
    const { notes } = (await device.call('GET', '/v1/notes')).body
    return Promise.all(
      notes.map(async ({ id }) => (await device.call('GET', `/v1/notes/${id}`)).body),
    )
  }
  const merged =
    'The harvest weighed 10[^2] kg without pears.\n\n```\ntotal = 2\n40 + total + figs\n```\n\n[^2]: When very dry.\n\nMine.'
  for (const turn of ['second', 'third'])
    expect(
      (await importAll()).map(({ body }) => body.trim()),
      turn,
    ).toEqual([merged, merged])
})
