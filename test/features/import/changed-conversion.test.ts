/** A release imported a file, and today's converter reads the same file differently. */
import { expect, test } from 'vitest'
import { startGroup } from '../../support/headless-device.ts'
import { releaseOrSkip } from '../../support/releases.ts'
import { enexNote, enexOf } from './exports.ts'

const html = `<p>The harvest weighed 10<a class="footnote-ref" href="#n2">2</a> kg in all.</p>
<pre><span class="ln">1</span>total = 2\n<span class="ln">2</span>40 + total</pre>
<p>Call the mill.</p><ol><li id="n2">When dry.</li></ol>`
const files = {
  'harvest.html': `<html><head><title>Page</title></head><body>${html}</body></html>`,
  'harvest.enex': enexOf(enexNote('Note', html)),
}

test('a second import keeps the edits in and beside the lines that are converted anew', async (context) => {
  const group = await startGroup(['Laptop'], undefined, {
    Laptop: await releaseOrSkip(context, '85a4073'),
  })
  context.onTestFinished(group.close)
  const device = group.device(0)
  const importAll = async () => {
    for (const [name, body] of Object.entries(files))
      await device.call('POST', `/v1/import?name=${name}`, undefined, { body })
    const { notes } = (await device.call('GET', '/v1/notes')).body
    return Promise.all(
      notes.map(async ({ id }) => (await device.call('GET', `/v1/notes/${id}`)).body),
    )
  }
  for (const { id, body } of await importAll()) {
    expect(body).toContain('240 + total')
    const edited = body
      .replace('kg in all', 'kg without pears')
      .replace('240 + total', '40 + total + figs')
      .replace('Call the mill.\n\n', '')
      .replace('When dry.', 'When very dry.\n\nMine.')
    await device.call('PUT', `/v1/notes/${id}`, { body: edited })
  }
  await device.end('SIGTERM')
  await device.use().start()
  const merged =
    'The harvest weighed 10[^2] kg without pears.\n\n```\ntotal = 2\n40 + total + figs\n```\n\n[^2]: When very dry.\n\nMine.'
  for (const turn of ['second', 'third'])
    expect(
      (await importAll()).map(({ body }) => body.trim()),
      turn,
    ).toEqual([merged, merged])
})
